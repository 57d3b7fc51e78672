package node

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// ClockStatus is what the node thinks of its clock.
type ClockStatus struct {
	Now wire.Time `json:"now"`
	// AheadSeconds is by how much the clock runs ahead of the other nodes' clocks, below zero
	// where it is behind; or on a node that is alone of what the process has lived through since
	// it started, or since the clock was accepted.
	AheadSeconds int64 `json:"ahead_seconds"`
	// Refused: changes are answered with clock_jump.
	Refused bool `json:"refused"`
	// Accepted: this call made the clock acceptable.
	Accepted bool `json:"accepted"`
	// Replicated is the time by which everything is decided, and ReplicatedAheadSeconds by
	// how much it is ahead of the clock: until then reservations do not end and dates are
	// those of the future.
	Replicated             wire.Time `json:"replicated"`
	ReplicatedAheadSeconds int64     `json:"replicated_ahead_seconds"`
	// LeaptSeconds is how far replicated time went on at the start of this process: how
	// long nothing was served, or how wrong the clock was.
	LeaptSeconds int64 `json:"leapt_seconds"`
	// TurnedBackSeconds is by how much this call set replicated time back.
	TurnedBackSeconds int64 `json:"turned_back_seconds,omitempty"`
}

const (
	// replicatedAheadMin is noise of time services: replicated time that is ahead by less
	// is soon overtaken.
	replicatedAheadMin = time.Second
	// leapMin is logged at a start.
	leapMin = time.Hour
	// turnBackWait bounds how long changes are kept out while time is turned back.
	turnBackWait = 10 * time.Second
)

// clockNear is how close the time that an operator states must be to the node's:
// far enough for a time that was typed, near enough to tell a jump from the truth.
const clockNear = 2 * time.Minute

// ClockStatus reads the clock.
func (e *Node) ClockStatus() ClockStatus {
	ahead, refused := e.Stamper.Look()
	now, last, leapt := e.ReplicatedTime()
	return ClockStatus{Now: wire.Time(now), AheadSeconds: ahead / 1000, Refused: refused,
		Replicated: wire.Time(last), ReplicatedAheadSeconds: max(0, last-now) / 1000, LeaptSeconds: leapt / 1000}
}

// ReplicatedTime is the clock, the time of the group that is furthest ahead, and the
// longest leap of a group at this start, in milliseconds.
func (e *Node) ReplicatedTime() (now, last, leapt int64) {
	s := e.CatLog.Status()
	last, leapt = s.LastStamp, s.Leapt
	for _, g := range e.Shards {
		s := g.Log.Status()
		last, leapt = max(last, s.LastStamp), max(leapt, s.Leapt)
	}
	return e.Clock.UnixMilli(), last, leapt
}

// NoteTime logs at a start what a wrong clock does, or has done, to replicated time. It
// asks nobody: see stamper.
func (e *Node) NoteTime() {
	now, last, leapt := e.ReplicatedTime()
	if ahead := last - now; ahead > replicatedAheadMin.Milliseconds() {
		e.Log.Warn("replicated time is ahead of the clock: dates and reservations use it until the clock catches up or an operator sets it back (docs/operations/runbooks.md)",
			"ahead_seconds", ahead/1000, "replicated", coupon.FormatInstant(last))
	}
	if leapt > leapMin.Milliseconds() {
		e.Log.Warn("time jumped ahead at startup: expected after long downtime; otherwise check the clock (docs/operations/runbooks.md)",
			"leapt_seconds", leapt/1000, "replicated", coupon.FormatInstant(last))
	}
}

// turnBack sets the replicated time of every group back to the clock, while no change is
// under way.
func (e *Node) turnBack() error {
	ctx, cancel := context.WithTimeout(e.Running, turnBackWait)
	defer cancel()
	if err := e.Gate.Close(ctx); err != nil {
		return err
	}
	defer e.Gate.Open()
	if err := e.CatLog.TurnBack(ctx); err != nil {
		return err
	}
	for _, g := range e.Shards {
		if err := g.Log.TurnBack(ctx); err != nil {
			return err
		}
	}
	return nil
}

// AcceptClock ends a refusal with clock_jump where the clock is right: a machine
// that was suspended, not one whose clock is wrong. Replicated time follows the
// clock from the next change on, and never goes back: what ends until then is
// expired for ever. So the operator says what time it is, read elsewhere, and a
// node whose clock says otherwise refuses. Where no change is refused, nothing is
// done, so that asking twice is harmless.
//
// It is also the way back from a clock that was wrong at a start: where replicated time
// is ahead of the clock, and the operator says that the clock is right, time is turned
// back to it.
func (e *Node) AcceptClock(at wire.Time) (ClockStatus, error) {
	c := core.Call{}
	near := func(ms int64) bool {
		return time.Duration(max(ms-int64(at), int64(at)-ms))*time.Millisecond <= clockNear
	}
	ms, accepted := e.Stamper.accept(near)
	if !near(ms) {
		return ClockStatus{}, core.Field(&c, wire.KeyInvalidQueryParams, "at",
			"is not within two minutes of this node's clock ("+wire.Time(ms).String()+"): correct the clock, or send the current time")
	}
	_, last, _ := e.ReplicatedTime()
	if accepted || last-ms <= replicatedAheadMin.Milliseconds() {
		s := e.ClockStatus()
		s.Accepted = accepted
		return s, nil
	}
	if err := e.turnBack(); err != nil {
		return ClockStatus{}, core.Replication(&c, err)
	}
	e.Log.Warn("an operator set replicated time back", "from", coupon.FormatInstant(last), "to", coupon.FormatInstant(ms))
	s := e.ClockStatus()
	s.Accepted, s.TurnedBackSeconds = true, (last-ms)/1000
	return s, nil
}
