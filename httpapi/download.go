package httpapi

import (
	"bufio"
	"io"
	"runtime"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
)

// Downloads are CPU-intensive, so only a few run at once, leaving CPUs free for redemptions. A
// download blocked on its client holds no slot.

// exportLifeMax is the download timeout, enough for a node's largest campaign at 1 MB/s.
const exportLifeMax = 6 * time.Hour

func downloadConcurrency() int { return max(1, runtime.GOMAXPROCS(0)/4) }

// startDownload streams the output of write. A client that stalls for StallTimeout is reset, so it
// cannot mistake a partial file for a complete one.
func (x *exchange) startDownload(contentType string, write func(st *stream, w io.Writer) error) error {
	return x.stream(x.server.base, exportLifeMax, contentType, true, func(st *stream, w *bufio.Writer) error {
		p := &pacedWriter{progressWriter: progressWriter{st, w}}
		defer p.releaseSlot()

		// The file can show changes that were applied after the stream began.
		return st.server.calls.barrier.EndRequest(st.ctx, &st.call, write(st, p))
	})
}

func (s *Server) acquireDownload(key uint32) error {
	return s.downloads.acquire(key, s.limits.Downloads, s.limits.DownloadsPerKey, "downloads")
}

// pacedWriter holds a CPU slot between writes. It is not safe for concurrent use.
type pacedWriter struct {
	progressWriter
	hasSlot bool
}

func (p *pacedWriter) Write(b []byte) (int, error) {
	p.releaseSlot() // the write may block
	n, err := p.progressWriter.Write(b)
	if err != nil {
		return n, err
	}
	select {
	case p.st.server.downloadSlots <- struct{}{}:
		p.hasSlot = true
		return n, nil
	case <-p.st.ctx.Done():
		return n, p.st.ctx.Err()
	}
}

func (p *pacedWriter) releaseSlot() {
	if p.hasSlot {
		<-p.st.server.downloadSlots
		p.hasSlot = false
	}
}

// exportCampaignCSV handles GET /v1/campaigns/{campaignId}/codes.csv, streaming any number of
// codes.
func exportCampaignCSV(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}
	// Fail early: the status cannot change once streaming starts.
	c, err := x.server.engine.Campaigns.Campaign(x.ctx, x.call, id)
	if err != nil {
		return err
	}
	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="`+c.ID+`.csv"`)
	return x.startDownload(contentCSV, func(st *stream, w io.Writer) error {
		return st.server.calls.exportCSV(st.ctx, st.call, c.ID, sheet(w))
	})
}

// exportAllCSV handles GET /v1/codes.csv, which includes standalone codes.
func exportAllCSV(x *exchange) error {
	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}
	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="codes.csv"`)
	return x.startDownload(contentCSV, func(st *stream, w io.Writer) error {
		return st.server.calls.exportCSV(st.ctx, st.call, "", sheet(w))
	})
}

// forSpreadsheet parses for=spreadsheet, which escapes cells so that spreadsheets neither evaluate
// nor reformat them.
func (x *exchange) forSpreadsheet() (into func(io.Writer) io.Writer, err error) {
	q := x.query()
	if q.oneOf("for", "programs", "spreadsheet") == "spreadsheet" {
		return codefile.NewSheetWriter, q.err
	}
	return func(w io.Writer) io.Writer { return w }, q.err
}

// exportRejectsCSV handles GET /v1/async-actions/{asyncActionId}/rejects.csv.
func exportRejectsCSV(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}
	job, err := x.server.engine.Bulk.AsyncAction(x.ctx, x.call, id)
	if err != nil {
		return err
	}
	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="`+job.ID+`-rejects.csv"`)
	return x.startDownload(contentCSV, func(st *stream, w io.Writer) error {
		return st.server.engine.Bulk.RejectsCSV(st.ctx, st.call, job.ID, sheet(w))
	})
}

// exportDeletedCSV handles GET /v1/async-actions/{asyncActionId}/deleted.csv.
func exportDeletedCSV(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}

	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}

	write, err := x.server.engine.Bulk.DeletedCSV(x.ctx, x.call, id)
	if err != nil {
		return err
	}

	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="deleted-codes.csv"`)

	return x.startDownload(contentCSV, func(st *stream, w io.Writer) error { return write(st.ctx, sheet(w)) })
}
