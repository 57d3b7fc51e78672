package node

import (
	"context"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

const (
	// An entry takes Apply about half a millisecond: it retires entryCodesMax codes, or has entryCommandsMax
	// commands for slots with few dead codes or for pages of the creation log or of issues.
	entryCodesMax    = 512
	entryCommandsMax = 16
	// entryAgeMax is far below the lifetime of a command.
	entryAgeMax = time.Second

	// While others write, a pass rests restFactor times as long as it has worked, up to restMax at once.
	restFactor = 4
	restMax    = 20 * time.Millisecond
)

// retirePass proposes the commands of one pass over all slots, in small entries.
type retirePass struct {
	node  *Node
	group *core.ShardGroup

	commands [][]byte // of the next entry
	codes    int      // in those
	retired  int64

	lastSeq uint64    // of the journal, after the previous entry
	resumed time.Time // after the previous rest
}

func (p *retirePass) run(ctx context.Context, isSelected codeSelector) error {
	state := p.group.State
	findCodes := func(slot uint16) []uint32 { return state.FindDead(slot, isSelected).Ordinals }

	if err := p.retireRows(ctx, journal.KindRetire, findCodes); err != nil || state.LastRetirement() == 0 {
		return err
	}

	if err := p.trimCreations(ctx); err != nil || !p.node.Features().Has(feature.RetiredPublications) {
		return err
	}

	if err := p.retireRows(ctx, journal.KindRetirePublications, state.FindDeadPublications); err != nil {
		return err
	}

	return p.packIssues(ctx)
}

func (p *retirePass) addRows(ctx context.Context, kind journal.Kind, slot uint16, ordinals []uint32) error {
	keepsGroupings := kind == journal.KindRetire && p.node.Features().Has(feature.RetiredGroupings)
	if keepsGroupings {
		if err := p.node.Require(ctx, feature.RetiredGroupings); err != nil {
			return err
		}
	}

	cmd := shard.AppendRetire(p.header(kind, slot), &shard.Retire{Ordinals: ordinals, KeepsGroupings: keepsGroupings})

	return p.add(ctx, cmd, len(ordinals))
}

// retireRows retires the codes or publications that find returns for each slot.
func (p *retirePass) retireRows(ctx context.Context, kind journal.Kind, find func(slot uint16) []uint32) error {
	for slot := range uint16(coupon.Slots) {
		for ordinals := range slices.Chunk(find(slot), entryCodesMax) {
			if err := p.addRows(ctx, kind, slot, ordinals); err != nil {
				return err
			}
		}

		if time.Since(p.resumed) > entryAgeMax {
			if err := p.flush(ctx); err != nil {
				return err
			}
		}
	}

	return p.flush(ctx)
}

func (p *retirePass) trimCreations(ctx context.Context) error {
	for _, page := range p.group.State.SparseCreationPages() {
		header := p.header(journal.KindTrimCreations, uint16(page%coupon.Slots))
		if err := p.add(ctx, shard.AppendTrimCreations(header, &shard.TrimCreations{Page: page}), 0); err != nil {
			return err
		}
	}

	return p.flush(ctx)
}

func (p *retirePass) packIssues(ctx context.Context) error {
	from, to := p.group.State.UnpackedIssuePages()

	for page := from; page < to; page++ {
		cmd := shard.AppendPackIssues(p.header(journal.KindPackIssues, 0), &shard.PackIssues{Page: page})
		if err := p.add(ctx, cmd, 0); err != nil {
			return err
		}
	}

	return p.flush(ctx)
}

func (p *retirePass) header(kind journal.Kind, slot uint16) []byte {
	return p.node.Command(&core.Call{}, kind, slot, core.Identity{}, 0)
}

func (p *retirePass) add(ctx context.Context, cmd []byte, codes int) error {
	if p.codes+codes > entryCodesMax || len(p.commands) == entryCommandsMax {
		if err := p.flush(ctx); err != nil {
			return err
		}
	}

	p.commands = append(p.commands, cmd)
	p.codes += codes

	return nil
}

func (p *retirePass) flush(ctx context.Context) error {
	if len(p.commands) == 0 {
		return ctx.Err()
	}

	replies := make([]shard.Reply, len(p.commands))
	if _, err := p.node.ProposeAll(ctx, p.group, p.commands, replies); err != nil {
		return err
	}

	p.commands, p.codes = nil, 0

	for i := range replies {
		if replies[i].Outcome != coupon.OK {
			return &core.OutcomeError{Outcome: replies[i].Outcome}
		}

		p.retired += replies[i].Uses
	}

	return p.restIfBusy(ctx, len(replies))
}

// restIfBusy leaves the CPU to checkouts, if the journal has grown by more than the entry's own records.
func (p *retirePass) restIfBusy(ctx context.Context, ownRecords int) error {
	last := p.group.State.LastSeq()
	isBusy := last > p.lastSeq+uint64(ownRecords)

	if isBusy {
		select {
		case <-ctx.Done():
		case <-time.After(min(restFactor*time.Since(p.resumed), restMax)):
		}
	}

	p.lastSeq, p.resumed = last, time.Now()

	return ctx.Err()
}
