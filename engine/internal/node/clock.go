package node

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// replicatedAheadMin is the lead that is ignored as NTP noise.
	replicatedAheadMin = time.Second
	// leapMin is the startup time jump that triggers a warning.
	leapMin = time.Hour
	// turnBackWait limits how long writes are paused to rewind time.
	turnBackWait = 10 * time.Second
)

// clockTolerance is the tolerance for an operator-supplied time: loose enough for typing, tight enough
// to catch a jump.
const clockTolerance = 2 * time.Minute

// ClockStatus returns the health of the node's clock.
func (n *Node) ClockStatus() opsapi.ClockStatus {
	ahead, rejected := n.Stamper.Status()
	now, last, leapt := n.ReplicatedTime()
	return opsapi.ClockStatus{Now: wire.Time(now), AheadSeconds: ahead / 1000, Refused: rejected,
		Replicated: wire.Time(last), ReplicatedAheadSeconds: max(0, last-now) / 1000, LeaptSeconds: leapt / 1000}
}

// ReplicatedTime returns the clock, and the latest timestamp and largest startup jump of any group,
// all in ms.
func (n *Node) ReplicatedTime() (now, last, leapt int64) {
	s := n.CatLog.Status()
	last, leapt = s.LastStamp, s.Leapt
	for _, g := range n.Shards {
		s := g.Log.Status()
		last, leapt = max(last, s.LastStamp), max(leapt, s.Leapt)
	}
	return n.Clock.UnixMilli(), last, leapt
}

// WarnOfTimeJump warns at startup if replicated time is ahead or has jumped. It does not block startup;
// see stamper.
func (n *Node) WarnOfTimeJump() {
	now, last, leapt := n.ReplicatedTime()
	if ahead := last - now; ahead > replicatedAheadMin.Milliseconds() {
		n.Log.Warn("replicated time is ahead of the clock: dates and reservations use it until the clock catches up or an operator sets it back (docs/operations/runbooks.md)",
			"ahead_seconds", ahead/1000, "replicated", coupon.FormatInstant(last))
	}
	if leapt > leapMin.Milliseconds() {
		n.Log.Warn("time jumped ahead at startup: expected after long downtime; otherwise check the clock (docs/operations/runbooks.md)",
			"leapt_seconds", leapt/1000, "replicated", coupon.FormatInstant(last))
	}
}

// turnBack pauses writes and rewinds every group's replicated time to the clock.
func (n *Node) turnBack() error {
	ctx, cancel := context.WithTimeout(n.Running, turnBackWait)
	defer cancel()
	if err := n.Gate.Close(ctx); err != nil {
		return err
	}
	defer n.Gate.Open()
	if err := n.CatLog.TurnBack(ctx); err != nil {
		return err
	}
	for _, g := range n.Shards {
		if err := g.Log.TurnBack(ctx); err != nil {
			return err
		}
	}
	return nil
}

// AcceptClock clears clock_jump when the clock is correct, as after a suspend. Replicated time then
// follows the clock, and anything due by then expires. As a safeguard, at must be the current time
// from another source, and must match the node's clock. Repeated calls are harmless.
//
// If replicated time is ahead because the clock was wrong at an earlier startup, it is rewound to
// the clock.
func (n *Node) AcceptClock(at wire.Time) (opsapi.ClockStatus, error) {
	c := core.Call{}
	near := func(ms int64) bool {
		return time.Duration(max(ms-int64(at), int64(at)-ms))*time.Millisecond <= clockTolerance
	}
	ms, accepted := n.Stamper.accept(near)
	if !near(ms) {
		return opsapi.ClockStatus{}, core.Field(&c, wire.KeyInvalidQueryParams, "at",
			"is not within two minutes of this node's clock ("+wire.Time(ms).String()+"): correct the clock, or send the current time")
	}
	_, last, _ := n.ReplicatedTime()
	if accepted || last-ms <= replicatedAheadMin.Milliseconds() {
		s := n.ClockStatus()
		s.Accepted = accepted
		return s, nil
	}
	if err := n.turnBack(); err != nil {
		return opsapi.ClockStatus{}, core.Replication(&c, err)
	}
	n.Log.Warn("an operator set replicated time back", "from", coupon.FormatInstant(last), "to", coupon.FormatInstant(ms))
	s := n.ClockStatus()
	s.Accepted, s.TurnedBackSeconds = true, (last-ms)/1000
	return s, nil
}
