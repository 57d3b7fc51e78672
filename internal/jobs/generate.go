package jobs

import (
	"bufio"
	"context"
	"errors"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

type generator struct {
	w          *jobRun
	pattern    *coupon.CodePattern
	random     *bufio.Reader // avoids a system call per code
	spec       tables.Spec
	drawsPINs  bool
	perCode    int // encoded bytes
	scratch    []byte
	drawnCodes []drawnCodes    // unsent codes, by shard
	spare      chan drawnCodes // reusable buffers
	chunk      []uint32        // last chunk number, by shard
}

type drawnCodes struct {
	codes []tables.NewCode
	text  []byte
}

// randomBytes covers about 300 codes.
const randomBytes = 4 << 10

// generate creates the missing codes in rounds, redrawing collisions. It resumes from the shards'
// counts (J1).
func (w *jobRun) generate(ctx context.Context) error {
	var p GenerateParams
	if err := decodeParams(w.job.Params, &p); err != nil {
		return err
	}
	w.total = p.Count
	if p.Count < 1 || p.Count > coupon.GenerateCountMax {
		return failf(wire.KeyInvalidPayload, "the number of codes is not between 1 and %d", coupon.GenerateCountMax)
	}
	g, err := w.newGenerator(ctx, &p)
	if err != nil {
		return err
	}
	for {
		w.report(ctx)
		created, taken := w.applied()
		if created >= p.Count {
			return nil
		}
		if err := w.patternFull(created, taken); err != nil {
			return err
		}
		if err := g.round(ctx, p.Count-created); err != nil {
			return err
		}
	}
}

func (w *jobRun) newGenerator(ctx context.Context, p *GenerateParams) (*generator, error) {
	pattern, err := coupon.CodeConfig(p.CodeConfig).Compile(w.rules)
	if err != nil {
		return nil, failf(wire.KeyInvalidCodeConfig, "%v", err)
	}
	g := &generator{
		w: w, pattern: pattern, drawsPINs: p.Voucher.DrawPIN, random: bufio.NewReaderSize(w.r.random, randomBytes),
		drawnCodes: make([]drawnCodes, len(w.r.shardSlots)), spare: make(chan drawnCodes, len(w.r.shardSlots)), chunk: make([]uint32, len(w.r.shardSlots)),
	}
	for s := range g.chunk {
		g.chunk[s] = w.appliedChunk(s)
	}
	var bad *wire.Error
	g.spec, bad, err = w.compile(ctx, "", p.Row())
	if err != nil {
		return nil, err
	}
	if bad != nil {
		return nil, failf(bad.Key, "%s", bad.Error())
	}
	entry, err := g.draw()
	if err != nil {
		return nil, err
	}
	empty := w.head(1)
	full := w.head(1)
	full.Codes = []tables.NewCode{{Issued: []byte(entry.Issued), Spec: g.nextSpec()}}
	g.perCode = len(shard.AppendImport(nil, full)) - len(shard.AppendImport(nil, empty))
	return g, nil
}

func (g *generator) nextSpec() tables.Spec {
	spec := g.spec
	if g.drawsPINs {
		spec.PIN = g.w.r.cfg.Host.DrawPIN(g.w.job)
	}
	return spec
}

func (g *generator) round(ctx context.Context, count int64) error {
	lanes := openLanes(ctx, g.w, func(s int, codes drawnCodes) (*preparedChunk, error) { return g.pack(ctx, s, codes) })
	err := g.fill(ctx, lanes, count)
	if halted := lanes.close(); halted != nil {
		return halted
	}
	return err
}

func (g *generator) fill(ctx context.Context, to *lanes[drawnCodes], count int64) error {
	limit := max(1, min(g.w.r.chunking.Codes, g.w.r.chunking.Bytes/g.perCode))
	for range count {
		if err := ctx.Err(); err != nil {
			return err
		}
		code, err := g.draw()
		if err != nil {
			return err
		}
		g.scratch = append(g.scratch[:0], code.Folded...)
		hash, s := g.w.r.cfg.Host.Place(g.w.job.Project, g.scratch)
		t := &g.drawnCodes[s]
		at := len(t.text)
		t.text = append(t.text, code.Issued...)
		t.codes = append(t.codes, tables.NewCode{Hash: hash, Issued: t.text[at:len(t.text):len(t.text)], Spec: g.nextSpec()})
		if len(t.codes) == limit {
			if err := g.send(to, s); err != nil {
				return err
			}
		}
	}
	for s := range g.drawnCodes {
		if len(g.drawnCodes[s].codes) > 0 {
			if err := g.send(to, s); err != nil {
				return err
			}
		}
	}
	return nil
}

// send transfers ownership of a shard's buffered codes to its lane.
func (g *generator) send(to *lanes[drawnCodes], s int) error {
	full := g.drawnCodes[s]
	select {
	case g.drawnCodes[s] = <-g.spare:
	default:
		g.drawnCodes[s] = drawnCodes{make([]tables.NewCode, 0, cap(full.codes)), make([]byte, 0, cap(full.text))}
	}
	return to.send(s, full)
}

func (g *generator) pack(ctx context.Context, s int, full drawnCodes) (*preparedChunk, error) {
	if _, err := g.w.campaign(); err != nil {
		return nil, err
	}
	if g.w.isCancelled() {
		return nil, cancelled()
	}
	g.chunk[s]++
	q := g.w.head(g.chunk[s])
	q.Codes = full.codes
	return &preparedChunk{q: q, settle: func(reply shard.Reply) error {
		select {
		case g.spare <- drawnCodes{full.codes[:0], full.text[:0]}:
		default:
		}
		return g.issued(ctx, &reply)
	}}, nil
}

func (g *generator) issued(ctx context.Context, reply *shard.Reply) error {
	g.w.r.met.created(g.w.job.Kind, reply.Created)
	g.w.report(ctx)
	for _, row := range reply.FailedRows {
		if row.Outcome != coupon.DuplicateFound && row.Outcome != coupon.CodeBlocked {
			return failf(outcomeKey(row.Outcome), "a code could not be issued")
		}
	}
	return g.w.patternFull(g.w.applied())
}

// patternFull fails a job whose draws mostly collide. Shards store the count, so it survives
// restarts.
func (w *jobRun) patternFull(created, taken int64) error {
	if taken <= w.total+drawsSpareMax {
		return nil
	}
	return failf(wire.KeyInvalidCodeConfig,
		"the pattern is exhausted: %d codes were generated, and %d attempts produced duplicates", created, taken)
}

func (g *generator) draw() (coupon.Code, error) {
	for range redrawsMax {
		var err error
		if g.scratch, err = g.pattern.Draw(g.random, g.scratch[:0]); err != nil {
			return coupon.Code{}, err
		}
		code, err := g.w.rules.ParseNew(string(g.scratch))
		if err == nil {
			return code, nil
		}
		var codeErr *coupon.CodeError
		if !errors.As(err, &codeErr) || codeErr.Reason != coupon.CodeReserved {
			return coupon.Code{}, failf(wire.KeyInvalidCodeConfig, "%v", err)
		}
	}
	return coupon.Code{}, failf(wire.KeyInvalidCodeConfig, "the pattern produces only reserved words")
}

func outcomeKey(o coupon.Outcome) string {
	if key := o.Key(); key != "" {
		return key
	}
	return wire.KeyInternalError
}
