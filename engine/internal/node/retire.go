package node

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// The leader retires codes that cannot be redeemed (docs/adr/0085). A pass scans the resident codes slot
// by slot, so its cost follows those. It keeps no state, and a new leader simply starts another.
const (
	// retireDelay spares a campaign that is extended soon after its end the cost of reviving its codes.
	retireDelay = 24 * time.Hour
	// retireInterval separates regular passes, each of which adds a sublevel to the index of retired codes.
	retireInterval = 6 * time.Hour
	// firstRetireWait keeps the first pass out of a node's start and an election's aftermath.
	firstRetireWait = 10 * time.Minute

	// Under pressure, permanent state exceeds 1/retirePressureShare of the budget. Codes are then retired
	// without delay, if that frees at least 1/retireGainShare. A full shard settles for less.
	retirePressureShare     = 2
	retireGainShare         = 64
	retireGainShareWhenFull = 1024
	// A scan that finds too little is followed by a pause of retirePauseFactor times its duration.
	retirePauseFactor = 20
	retirePauseMin    = 250 * time.Millisecond
)

// RunRetirer retires codes regularly and under memory pressure, until ctx is done.
func (n *Node) RunRetirer(ctx context.Context) {
	regular := time.NewTimer(firstRetireWait)
	defer regular.Stop()

	pressure := time.NewTimer(retirePauseMin)
	defer pressure.Stop()

	g := n.Shards[0] // see canRetire

	for {
		var err error

		select {
		case <-ctx.Done():
			return
		case <-regular.C:
			_, err = n.RetireDead(ctx, g, retireDelay)
			regular.Reset(retireInterval)
		case <-pressure.C:
			var pause time.Duration
			pause, err = n.retireUnderPressure(ctx, g)
			pressure.Reset(pause)
		}

		if err != nil && ctx.Err() == nil {
			if _, isDue := n.LogLimiter.Due("retire", time.Now()); isDue {
				n.Log.Warn("codes were not retired", "error", err)
			}
		}
	}
}

// retireUnderPressure retires codes if memory is short, and returns the pause before the next call.
func (n *Node) retireUnderPressure(ctx context.Context, g *core.ShardGroup) (pause time.Duration, err error) {
	if n.Settings.RetireEagerly {
		_, err := n.retire(ctx, g, n.anyCode)
		return retirePauseMin, err
	}

	p := g.State.Pressure()
	if p.Permanent <= p.Budget/retirePressureShare || !n.canRetire() {
		return time.Second, nil
	}

	began := time.Now()
	dead := n.measureDead(g)
	pause = max(retirePauseMin, retirePauseFactor*time.Since(began))

	switch {
	case dead.Bytes >= p.Budget/retireGainShare:
		_, err = n.RetireDead(ctx, g, 0)
		pause = retirePauseMin
	case p.PermanentFull && dead.Bytes+dead.RecordedBytes >= p.Budget/retireGainShareWhenFull:
		err = n.MakeRoom(ctx, g)
	}

	return pause, err
}

func (n *Node) canRetire() bool {
	return !n.Disk.Low.Load() && n.InRecovery() == ""
}

// measureDead sums the sizes of the codes that cannot be redeemed now, and of the publications of retired codes.
func (n *Node) measureDead(g *core.ShardGroup) (sum shard.DeadCodes) {
	isDead := n.deadFor(0)
	retiresPublications := g.State.LastRetirement() != 0 && n.Features().Has(feature.RetiredPublications)

	for slot := range uint16(coupon.Slots) {
		dead := g.State.FindDead(slot, isDead)
		sum.Bytes += dead.Bytes
		sum.RecordedBytes += dead.RecordedBytes

		if retiresPublications {
			sum.Bytes += int64(len(g.State.FindDeadPublications(slot))) * tables.PublicationBytes
		}
	}

	return sum
}

// Reclaimable returns the part of a shard's budget that MakeRoom can free. It scans the resident codes.
func (n *Node) Reclaimable(g *core.ShardGroup) int64 {
	if !n.canRetire() {
		return 0
	}

	dead := n.measureDead(g)

	return dead.Bytes + dead.RecordedBytes + g.State.RetiredRecordBytes()
}

// errArchivingWaits means that room will become free once records can be archived.
var errArchivingWaits = errors.New("memory is freed once the journal can be archived")

// MakeRoom frees all that is Reclaimable.
func (n *Node) MakeRoom(ctx context.Context, g *core.ShardGroup) error {
	// Retiring moves codes to the journal, and archiving frees that. A code with an unarchived record
	// stays resident in the first round.
	for range 2 {
		if _, err := n.RetireDead(ctx, g, 0); err != nil {
			return err
		}

		if n.Reclaimable(g) == 0 {
			return nil
		}

		if err := n.archiveJournal(ctx, g); err != nil {
			return err
		}
	}

	return nil
}

// archiveJournal archives all current records, or fails.
func (n *Node) archiveJournal(ctx context.Context, g *core.ShardGroup) error {
	if g.State.Pressure().Records <= n.ArchiveAboveBytes { // which is 0 outside tests
		return nil
	}

	if !n.mayArchiveEarly() {
		return errArchivingWaits
	}

	last := g.State.LastSeq()
	if err := n.ArchiveEarly(ctx, g, last); err != nil {
		return err
	}

	if archived, _ := g.State.Archived(); archived < last {
		return errArchivingWaits
	}

	return nil
}

// RetireDead retires the codes that have been unredeemable for at least a delay, and returns their number.
func (n *Node) RetireDead(ctx context.Context, g *core.ShardGroup, delay time.Duration) (int64, error) {
	return n.retire(ctx, g, n.deadFor(delay))
}

// RetireAll is RetireDead for every code that may be retired, even a live one. It is for tests.
func (n *Node) RetireAll(ctx context.Context, g *core.ShardGroup) (int64, error) {
	return n.retire(ctx, g, n.anyCode)
}

func (n *Node) retire(ctx context.Context, g *core.ShardGroup, isSelected codeSelector) (retired int64, err error) {
	select {
	case n.retireTurn <- struct{}{}:
		defer func() { <-n.retireTurn }()
	case <-ctx.Done():
		return 0, ctx.Err()
	}

	if !n.canRetire() {
		return 0, nil
	}

	pass := retirePass{node: n, group: g, lastSeq: g.State.LastSeq(), resumed: time.Now()}
	err = pass.run(ctx, isSelected)

	return pass.retired, err
}
