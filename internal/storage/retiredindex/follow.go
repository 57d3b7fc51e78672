package retiredindex

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/internal/storage/pace"
	"github.com/scrip-engine/scrip/internal/sys/loglimit"
)

const (
	// retryInterval is the pause after a failure.
	retryInterval = time.Second

	// TryCatchUp lets this many callers wait, each for up to waitMax. That covers the rebuild of a few
	// slots, and holds up few of the server's workers.
	waitersMax = 4
	waitMax    = 250 * time.Millisecond
)

// Notify makes Run look for new batches. One goroutine must call it after each entry. It does not block.
func (x *Index) Notify() {
	if last := x.cfg.Journal.LastRetirement(); last != x.notified {
		x.notified = last
		x.signal()
	}
}

func (x *Index) signal() {
	select {
	case x.wake <- struct{}{}:
	default:
	}
}

// Run keeps the open index current until ctx is done.
func (x *Index) Run(ctx context.Context) {
	var limiter loglimit.Lines

	for {
		wake, retry := x.wake, (<-chan time.Time)(nil)

		if err := x.CatchUpAll(ctx); err != nil && ctx.Err() == nil {
			wake, retry = nil, time.After(retryInterval)

			if _, isDue := limiter.Due("behind", time.Now()); isDue {
				x.cfg.Logger.Warn("the index of retired codes is behind", "error", err)
			}
		}

		select {
		case <-ctx.Done():
			return
		case <-wake:
		case <-retry:
		}
	}
}

// CatchUpAll is CatchUp for every chain. It continues after an error, and returns the first. It paces itself
// until a reader needs a chain that is behind.
func (x *Index) CatchUpAll(ctx context.Context) (first error) {
	pacer := pace.New(pace.Always) // meanwhile, readers find new batches in memory
	x.isAwaited.Store(false)

	for chain := range uint16(retired.Chains) {
		if err := ctx.Err(); err != nil {
			return err
		}

		if !x.isBehind(chain) && x.damage.Load() == nil {
			continue
		}

		release := x.takeTurn()
		first = cmp.Or(first, x.catchUp(chain))
		release()

		if !x.isAwaited.Load() {
			pacer.RestIfDue()
		}
	}

	return first
}

func (x *Index) isBehind(chain uint16) bool {
	return x.chains[chain].position() < x.cfg.Journal.RetiredChain(chain).Seq
}

// Behind returns the number of slots that lack a batch.
func (x *Index) Behind() (slots int) {
	for slot := range uint16(coupon.Slots) {
		if x.isBehind(slot) || x.isBehind(retired.PublicationChain(slot)) {
			slots++
		}
	}

	return slots
}

// CatchUp implements retired.Index.
func (x *Index) CatchUp(chain uint16) error {
	x.isAwaited.Store(true)
	defer x.takeTurn()()

	return x.catchUp(chain)
}

// TryCatchUp implements retired.Index.
func (x *Index) TryCatchUp(chain uint16) error {
	x.isAwaited.Store(true)
	defer x.waiting.Add(-1)

	if x.waiting.Add(1) > waitersMax {
		return errBusy
	}

	select {
	case x.turn <- struct{}{}:
		defer x.releaseTurn()
		return x.catchUp(chain)
	case <-time.After(waitMax):
		return errBusy
	}
}

// catchUp indexes a chain up to its head. The caller has the turn.
func (x *Index) catchUp(number uint16) error {
	if err := x.prepareStore(); err != nil {
		return err
	}

	c := &x.chains[number]

	missing, isOnChain, err := x.missingBatches(number)
	if err != nil {
		return err
	}

	if !isOnChain {
		if err := x.clearChain(number); err != nil {
			return err
		}

		return x.catchUp(number)
	}

	c.publish(c.stored.Seq, c.filter)

	return x.indexBatches(number, missing)
}

// prepareStore replaces a damaged store, or creates the first one. The caller has the turn.
func (x *Index) prepareStore() error {
	damage := x.damage.Load()

	switch {
	case !x.isOpen:
		return errClosed
	case x.cfg.IsDiskScarce():
		return errNoSpace
	case x.db != nil && damage == nil:
		return nil
	}

	x.mu.Lock()
	defer x.mu.Unlock()

	if damage != nil {
		if err := x.discard(*damage); err != nil {
			return err
		}

		x.signal() // all chains are behind now
	}

	return x.openStore()
}

// missingBatches returns the batches after the stored one, oldest first. isOnChain is false if the chain
// does not lead to that.
func (x *Index) missingBatches(number uint16) (missing []retired.Link, isOnChain bool, err error) {
	stored := x.chains[number].stored
	link := x.cfg.Journal.RetiredChain(number)

	for link.Seq > stored.Seq {
		batch, err := x.readBatch(number, link)
		if err != nil {
			return nil, false, err
		}

		missing = append(missing, link)
		link = batch.Previous
	}

	slices.Reverse(missing)

	return missing, link == stored, nil
}

func (x *Index) readBatch(chain uint16, link retired.Link) (retired.Batch, error) {
	encoded, err := x.cfg.Journal.ReadBatch(link.Seq)
	if err != nil {
		return retired.Batch{}, err
	}

	batch, ok := retired.DecodeBatch(encoded)
	if !ok || batch.Chain != chain || retired.LinkTo(link.Seq, encoded) != link {
		return retired.Batch{}, fmt.Errorf("record %d is not a batch of chain %d", link.Seq, chain)
	}

	return batch, nil
}
