package httpapi

import (
	"bufio"
	"fmt"
	"strconv"
	"strings"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/wire"
)

// exportTransactions handles POST /v1/vouchers/{code}/transactions/export.
func exportTransactions(x *exchange) error {
	code, err := x.codeParam()
	if err != nil {
		return err
	}
	return exportLedger(x, code, "")
}

// exportOrders handles POST /v1/orders/export.
func exportOrders(x *exchange) error {
	req, err := decode[wire.ExportCreate, wire.Export](x)
	if err != nil {
		return err
	}
	req.ExportedObject = "order"
	return x.respond(x.server.engine.Bulk.CreateExport(x.ctx, x.call, req))
}

// exportCampaignTransactions handles POST /v1/campaigns/{campaignId}/transactions/export.
func exportCampaignTransactions(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	return exportLedger(x, "", id)
}

func exportLedger(x *exchange, code, campaign string) error {
	req, err := decode[wire.ExportCreate, wire.Export](x)
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.Bulk.ExportTransactions(x.ctx, x.call, code, campaign, req))
}

// resolveExportURL makes result.url absolute, since clients fetch it verbatim.
func (x *exchange) resolveExportURL(out *wire.Export) {
	if out.Result != nil {
		out.Result.URL = x.origin() + out.Result.URL
	}
}

// origin is the scheme and the host that the client used.
func (x *exchange) origin() string { return x.scheme() + "://" + string(x.http.Host()) }

func (x *exchange) scheme() string {
	if x.http.IsTLS() || string(x.http.Request.Header.Peek("X-Forwarded-Proto")) == "https" {
		return "https"
	}

	return "http"
}

// listExports handles GET /v1/exports.
func listExports(x *exchange) error {
	q := x.query()
	page := q.page("status")
	if q.err != nil {
		return q.err
	}
	list, err := x.server.engine.Bulk.Exports(x.ctx, x.call, page)
	if err != nil {
		return err
	}
	for i := range list.Data {
		x.resolveExportURL(&list.Data[i])
	}
	return x.json(list)
}

// getExport handles GET /v1/exports/{exportId}. Given the token from result.url, it serves the
// file.
func getExport(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	q := x.query()
	token := q.text("token")
	if q.err != nil {
		return q.err
	}
	if token != "" {
		return downloadExport(x, id)
	}
	return x.respond(x.server.engine.Bulk.Export(x.ctx, x.call, id))
}

const contentLines = "application/x-ndjson"

// downloadExport serves the file, honoring Range so that downloads can resume.
func downloadExport(x *exchange, id string) error {
	file, err := x.server.engine.Bulk.ExportFile(x.ctx, x.call, id)
	if err != nil {
		return err
	}
	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}
	size := file.Size()
	// escaping changes offsets, so Range is unsupported
	if file.Format != wire.ExportLines && x.query().text("for") == "spreadsheet" {
		x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="`+id+`.csv"`)
		return x.startStream(x.server.base, exportLifeMax, contentCSV, func(st *stream, w *bufio.Writer) error {
			return file.Write(st.ctx, st.call, sheet(&progressWriter{st, w}), 0, size)
		})
	}
	first, length, ranged := byteRange(string(x.http.Request.Header.Peek(fasthttp.HeaderRange)), size)
	kind, name := contentCSV, id+".csv"
	if file.Format == wire.ExportLines {
		kind, name = contentLines, id+".jsonl"
	}
	h := &x.http.Response.Header
	h.Set(fasthttp.HeaderAcceptRanges, "bytes")
	h.Set(fasthttp.HeaderETag, strconv.Quote(id))
	h.Set(fasthttp.HeaderContentDisposition, `attachment; filename="`+name+`"`)
	if ranged && length == 0 {
		h.Set(fasthttp.HeaderContentRange, fmt.Sprintf("bytes */%d", size))
		e := reject(wire.KeyInvalidQueryParams, fmt.Sprintf("The range starts beyond the end of the file (%d bytes)", size))
		e.Code = fasthttp.StatusRequestedRangeNotSatisfiable
		return e
	}
	if ranged {
		h.Set(fasthttp.HeaderContentRange, fmt.Sprintf("bytes %d-%d/%d", first, first+length-1, size))
		x.http.SetStatusCode(fasthttp.StatusPartialContent)
	}
	return x.startStream(x.server.base, exportLifeMax, kind, func(st *stream, w *bufio.Writer) error {
		return file.Write(st.ctx, st.call, &progressWriter{st, w}, first, length)
	})
}

// byteRange parses a single-range Range header. Anything else selects the whole file, as RFC 9110
// allows.
func byteRange(header string, size int64) (first, length int64, ranged bool) {
	from, to, ok := strings.Cut(strings.TrimPrefix(header, "bytes="), "-")
	if !ok || !strings.HasPrefix(header, "bytes=") {
		return 0, size, false
	}
	if from == "" { // suffix range
		n, err := strconv.ParseInt(to, 10, 64)
		if err != nil || n <= 0 {
			return 0, size, false
		}
		n = min(n, size)
		return size - n, n, n > 0
	}
	first, err := strconv.ParseInt(from, 10, 64)
	last := size - 1
	if to != "" && err == nil {
		last, err = strconv.ParseInt(to, 10, 64)
	}
	switch last = min(last, size-1); {
	case err != nil || first < 0:
		return 0, size, false
	case first >= size: // already fully downloaded
		return first, 0, true
	case first > last:
		return 0, size, false
	}
	return first, last - first + 1, true
}
