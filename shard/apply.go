package shard

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// handler decides one kind of command and fills r. It returns an error only for a malformed command.
type handler func(h *Header, body []byte, r *Reply) error

// dispatcher passes each command to its family, and commits its writes.
type dispatcher struct {
	gate     *gate
	reviver  *reviver
	handlers []handler // by Kind

	tx       *tables.Tx
	budget   *tables.Budget
	journal  *tables.Journal
	meters   *tables.Meters
	receipts *tables.Receipts

	header  Header
	carried carriedCodes
}

func (d *dispatcher) apply(cmd []byte, r *Reply) error {
	h := &d.header

	body, check, err := d.decode(cmd)
	if err != nil {
		return err
	}

	if !d.gate.isRoutedHere(h) {
		r.Outcome = coupon.Moved
		return nil
	}

	d.gate.keyCheck = check
	if d.gate.missesArchivedKeys(h) {
		r.Outcome = coupon.LookAgain
		return nil
	}

	if f := d.gate.carriedReceipt(h); f != nil && h.Kind != journal.KindClaim { // a claim may need renewal
		return replayReceipt(f, h, r)
	}

	if !d.reviver.begin(&d.carried, r) {
		return nil
	}

	before := d.journal.Last()
	if err := d.decide(h, body, r); err != nil {
		return err
	}

	d.tx.Commit()
	d.receipts.Sweep(int(d.journal.Last() - before))

	if d.meters.Len() != 0 {
		d.meters.Sweep(d.budget.Full(tables.OverheadMax))
	}

	return nil
}

// decode fills d.header and d.carried.
func (d *dispatcher) decode(cmd []byte) (body []byte, check keyCheck, err error) {
	d.carried = carriedCodes{}

	if carriesCodes(cmd) {
		cmd, d.carried, err = cutCarriedCodes(cmd)
		if err != nil {
			return nil, check, err
		}
	}

	return decodeCommand(cmd, &d.header)
}

func (d *dispatcher) decide(h *Header, body []byte, r *Reply) error {
	if int(h.Kind) >= len(d.handlers) || d.handlers[h.Kind] == nil {
		return fmt.Errorf("command kind %d: %w", h.Kind, codec.ErrFormat)
	}

	return d.handlers[h.Kind](h, body, r)
}
