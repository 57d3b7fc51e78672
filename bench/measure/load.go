package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

// measure sends a load, and waits for the background work that it caused.
func (t *target) measure(ctx context.Context, w *workload, load bench.PeerLoad) (round, error) {
	if !w.sustained {
		return t.measureUsage(ctx, w, load)
	}

	before, err := t.progress(ctx)
	if err != nil {
		return round{}, err
	}

	r, err := t.measureUsage(ctx, w, load)
	if err != nil {
		return round{}, err
	}

	// A segment that the load has begun is paced, and often ends after it. Its CPU time counts, so it does too.
	after, err := t.progress(ctx)
	r.Background = after.since(before.background)

	return r, err
}

func (t *target) measureUsage(ctx context.Context, w *workload, load bench.PeerLoad) (round, error) {
	before, err := t.usage(ctx)
	if err != nil {
		return round{}, err
	}

	send := t.send
	if w.sustained {
		send = t.sendSustained
	}

	r, err := send(ctx, w, load)
	if err != nil {
		return round{}, err
	}

	after, err := t.usageWhenIdle(ctx)
	r.CPU = float64((after.cpu - before.cpu).Microseconds()) / float64(r.Requests)
	r.Heap = (after.heap - before.heap) / float64(r.Requests)

	return r, err
}

// send runs a load, and records its redemptions for the audit. The caller sets the load's duration,
// and optionally its rate, requests and unique codes.
func (t *target) send(ctx context.Context, w *workload, load bench.PeerLoad) (round, error) {
	t.loads++
	load.Seed, load.Keys, load.Count = codeSeed, t.loads, max(1, load.Count)
	load.Load.Connections, load.Load.Threads = w.connections, 1
	load.Load.Timeout, load.Load.Grace = responseTimeout, responseTimeout

	if w.shop != nil {
		return t.sendVisits(ctx, w, &load)
	}

	result, acks, err := bench.DrivePeer(ctx, w.peer(t.addr, uint64(t.acks.Acknowledged)), &load)
	if err != nil {
		return round{}, err
	}
	t.acks.Acknowledged += acks.Acknowledged
	t.acks.Double += acks.Double

	if err := errors.Join(ctx.Err(), w.check(result)); err != nil {
		return round{}, err
	}

	return roundOf(result), nil
}

func roundOf(r *bench.Result) round {
	shed := float64(r.Kinds[0].Shed) / float64(r.Sent)

	return round{Requests: r.Sent, Rate: r.AnswerRate, P99: r.Kinds[0].At["p99"], Generator: r.GeneratorCPU, Shed: shed}
}

// sendVisits counts each visit as one request, and stops at the first that fails.
func (t *target) sendVisits(ctx context.Context, w *workload, load *bench.PeerLoad) (_ round, err error) {
	v, err := t.connect(ctx, visitLoad{shop: w.shop, calls: w.calls, prefix: fmt.Sprintf("round-%d-", load.Keys), connections: w.connections})
	if err != nil {
		return round{}, err
	}
	defer func() { err = errors.Join(err, v.close()) }()

	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)

	unused := v.conns
	open := func(*bench.Shape) (bench.Caller, error) {
		caller := visitCaller{visitor: v.newVisitor(unused[0]), fail: fail}
		unused = unused[1:]

		return caller, nil
	}

	result, _, err := bench.DrivePeer(ctx, &bench.Peer{Open: open}, load)
	if err := errors.Join(err, context.Cause(ctx)); err != nil {
		return round{}, err
	}
	t.acknowledge(v)

	if err := w.check(result); err != nil {
		return round{}, err
	}

	r := roundOf(result)
	r.Response = float64(v.received.Load()) / float64(r.Requests)
	r.Shed = float64(v.shed.Load()) / float64(r.Requests)

	return r, nil
}

// visitCaller lets the drivers of package bench schedule visits.
type visitCaller struct {
	visitor *visitor
	fail    context.CancelCauseFunc
}

// Call makes all calls of a visit.
func (c visitCaller) Call(_ context.Context, op *bench.Op, v *bench.Verdict) {
	v.Class = bench.Succeeded

	if err := c.visitor.visit(op.Key); err != nil {
		v.Class = bench.Failed
		c.fail(err)
	}
}

// Close does nothing, because the visitors own the connection.
func (visitCaller) Close() {}

// closedLoop returns a load that keeps every connection busy.
func closedLoop(duration time.Duration) bench.PeerLoad {
	return bench.PeerLoad{Load: bench.Load{Duration: duration}}
}
