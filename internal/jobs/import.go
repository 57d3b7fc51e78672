package jobs

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// importFile always reads from the start. Lanes skip applied chunks.
func (w *jobRun) importFile(ctx context.Context) error {
	var p ImportParams
	if err := decodeParams(w.job.Params, &p); err != nil {
		return err
	}
	if p.Refused != "" {
		return failf(wire.KeyInvalidPayload, "%s", p.Refused)
	}
	w.file = &p
	if !isUploadName(w.job.Spool) {
		return failf(wire.KeyInternalError, "the job has no spooled file")
	}
	campaign, err := w.campaign()
	if err != nil {
		return err
	}
	zone := w.r.cfg.Host.Zone(w.job.Project, campaign)
	src, rows, err := openSource(ctx, w.r.cfg.FS, w.r.path(w.job.Spool), &p, zone, w.job.Digest)
	if rows > 0 || err == nil {
		w.total = rows
	}
	if err != nil {
		return err
	}
	w.src = src
	if src.ambiguity != nil && src.reading == nil && !w.hasStarted() {
		return src.ambiguity
	}
	if err := w.openRejects(ctx); err != nil {
		return err
	}
	if w.rejects.chunking.isReleased() && !src.parsesAsV1(w.rules) {
		return failf(wire.KeyInternalError, "the version that started the job parsed some "+
			"rows differently: import the missing rows as a separate file")
	}
	w.report(ctx)
	began := make([]uint32, len(w.r.shardSlots))
	for s := range began {
		began[s] = w.appliedChunk(s)
	}
	spare := make([][]tables.NewCode, len(began)) // one per lane
	to := openLanes(ctx, w, func(s int, c chunk) (*preparedChunk, error) {
		switch {
		case c.number < began[s]:
			return nil, nil
		case c.number == began[s]:
			return nil, w.replayChunk(ctx, s, c)
		}
		return w.packRows(ctx, c, &spare[s])
	})
	err = w.readRows(src, to)
	if halted := to.close(); halted != nil {
		return halted
	}
	return errors.Join(err, w.syncRejects(ctx))
}

// openRejects creates or reopens the reject list. A started job needs it to reconstruct its chunks.
func (w *jobRun) openRejects(ctx context.Context) error {
	fresh := w.r.chunking
	fresh.Shards = len(w.r.shardSlots)
	created, failed := w.applied()
	var err error
	if fresh.Run, err = w.fetchNewest(ctx, RejectsName(w.job.Ordinal)); err != nil {
		return err
	}
	w.rejects, err = w.r.openRejects(w.job.Ordinal, fresh, created+failed == 0 && !w.hasStarted())
	if err != nil {
		return err
	}
	c := w.rejects.chunking
	if c.Version != chunkingVersion && !c.isReleased() || c.Shards != fresh.Shards {
		return failf(wire.KeyInternalError, "the job was started by another version: import the file again")
	}
	return nil
}

func (w *jobRun) hasStarted() bool {
	for s := range w.r.shardSlots {
		if w.appliedChunk(s) > 0 {
			return true
		}
	}
	return false
}

func (w *jobRun) readRows(src *source, to *lanes[chunk]) error {
	k := newChunker(w.rejects.chunking)
	err := src.each(func(rec record) error {
		p, s, err := w.place(rec)
		if err != nil || s < 0 {
			return err
		}
		if full, ok := k.add(s, p); ok {
			return to.send(s, full)
		}
		return nil
	})
	if err != nil {
		return err
	}
	for s := range k.shards {
		for {
			last, ok := k.last(s)
			if !ok {
				break
			}
			if err := to.send(s, last); err != nil {
				return err
			}
		}
	}
	return nil
}

// place returns a row's shard, or rejects it and returns -1, based only on the row and the
// project's code rules (J4).
func (w *jobRun) place(rec record) (p routedRow, s int, err error) {
	if rec.bad != nil {
		return p, -1, w.fail(Reject{Row: rec.row, Code: rec.code, Reason: rec.bad.Key, Details: rec.bad.Error()})
	}
	code, err := w.rules.ParseNew(rec.item.Code)
	if err != nil {
		return p, -1, w.fail(Reject{Row: rec.row, Code: rec.item.Code, Reason: wire.KeyInvalidCode, Details: withLine(rec.line, err.Error())})
	}
	hash, s := w.r.cfg.Host.Place(w.job.Project, []byte(code.Folded))
	p = routedRow{row: rec.row, line: rec.line, issued: code.Issued, hash: hash, campaign: w.file.CampaignOf(rec.item)}
	if !rec.bare {
		p.item = rec.item
	}
	return p, s, nil
}

func withLine(line int, reason string) string {
	if line == 0 {
		return reason
	}
	return wire.FixOfLine(line) + " " + reason
}

var linePrefix = regexp.MustCompile(`^line \d+: `)

func (w *jobRun) fail(r Reject) error {
	if w.file != nil && slices.Contains(w.file.There, r.Row) {
		r.Reason, r.Details = wire.KeyDuplicateFound, linePrefix.FindString(r.Details)+messages.CodeExists
	}
	fresh, err := w.rejects.add(r)
	if fresh {
		w.r.met.rowsFailed.Inc()
	}
	return err
}

// replayChunk replays the last applied chunk to recover its rejects. The shard's stored reply needs no
// codes.
func (w *jobRun) replayChunk(ctx context.Context, s int, c chunk) error {
	q, err := w.headOf(&c)
	if err != nil {
		return err
	}
	reply, err := w.issue(ctx, s, q)
	if err != nil {
		return err
	}
	if !reply.Replayed {
		return failf(wire.KeyInternalError, "a shard has no record of a chunk that it applied")
	}
	var sent []routedRow
	for _, p := range c.rows {
		if !w.rejects.unsent(p.row) {
			sent = append(sent, p)
		}
	}
	return w.recordShardRejects(sent, reply.FailedRows)
}

// packRows validates a chunk and packs its valid rows, reusing spare.
func (w *jobRun) packRows(ctx context.Context, c chunk, spare *[]tables.NewCode) (*preparedChunk, error) {
	if w.isCancelled() {
		return nil, w.skipRows(c.rows)
	}
	q, err := w.headOf(&c)
	if err != nil {
		return nil, err
	}
	q.Codes, *spare = slices.Grow((*spare)[:0], len(c.rows)), nil
	var bare compiledRow // shared by all bare codes
	ahead := w.compileAhead(ctx, c.rows)
	sent := c.rows[:0]
	for i, p := range c.rows {
		if w.rejects.unsent(p.row) {
			continue // rejected before a restart
		}
		is := bare
		switch {
		case p.item != nil && ahead != nil && ahead[i].done:
			is = ahead[i]
		case p.item != nil:
			is.spec, is.bad, is.err = w.compile(ctx, p.campaign, p.item)
		case !bare.done:
			is.spec, is.bad, is.err = w.compile(ctx, p.campaign, &wire.VoucherImport{Code: p.issued})
			is.done = true
			bare = is
		}
		if is.err != nil {
			return nil, is.err
		}
		if is.bad != nil {
			if err := w.fail(Reject{Row: p.row, Code: p.issued, Reason: is.bad.Key, Details: withLine(p.line, errorWithColumns(is.bad, w.src.header))}); err != nil {
				return nil, err
			}
			continue
		}
		p.item = nil // release it while the chunk is in flight
		sent = append(sent, p)
		q.Codes = append(q.Codes, tables.NewCode{Hash: p.hash, Issued: []byte(p.issued), Spec: is.spec})
	}
	return &preparedChunk{q: q, settle: func(reply shard.Reply) error {
		*spare = q.Codes // the shard is done with them
		w.r.met.created(w.job.Kind, reply.Created)
		if err := w.recordShardRejects(sent, reply.FailedRows); err != nil {
			return err
		}
		w.report(ctx)
		return nil
	}}, nil
}

// Sentence returns an error's field and message without its key.
func Sentence(e *wire.Error) string {
	text := e.Details
	if text == "" {
		text = e.Message
	}
	if e.Field != "" && !strings.HasPrefix(text, e.Field+" ") {
		text = e.Field + " " + text
	}
	return text
}

// syncRejects makes all rejects so far durable (J3), on a majority in a cluster (J9).
func (w *jobRun) syncRejects(ctx context.Context) error {
	if w.rejects == nil {
		return nil
	}
	if err := w.rejects.sync(); err != nil {
		return err
	}
	return w.replicateRejects(ctx)
}

func (w *jobRun) recordShardRejects(sent []routedRow, rows []journal.FailedRow) error {
	for _, f := range rows {
		if int(f.Row) >= len(sent) {
			return failf(wire.KeyInternalError, "a shard rejected row %d of a chunk of %d", f.Row+1, len(sent))
		}
		p := sent[f.Row]
		err := w.fail(Reject{Row: p.row, Code: p.issued, Reason: outcomeKey(f.Outcome), Details: withLine(p.line, f.Outcome.Message()), Sent: true})
		if err != nil {
			return err
		}
	}
	return nil
}

// compile compiles a row through the host. bad rejects the row; err stops the job.
func (w *jobRun) compile(ctx context.Context, named string, row *wire.VoucherImport) (spec tables.Spec, bad *wire.Error, err error) {
	err = w.retry(ctx, "row", func() error {
		if reason := w.haltReason(); reason != nil {
			return failf(wire.KeyInternalError, "the job has ended: %v", reason)
		}
		campaign, err := w.campaignOf(named)
		if err != nil {
			return err
		}
		var holder coupon.ID
		spec, err = w.r.cfg.Host.Spec(ctx, w.job.Project, campaign, row)
		if err == nil && row.HasHolder() {
			holder, err = w.r.cfg.Host.Holder(ctx, w.job.Project, row)
		}
		if bad = w.rowError(err); bad != nil {
			return nil
		}
		if err != nil {
			return err
		}
		if row.HasHolder() {
			spec.Mask |= tables.SpecHolder
			spec.Holder = holder
		}
		return nil
	})
	return spec, bad, err
}
