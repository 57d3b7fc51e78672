package bench

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// Audit is the result of verifying a run (B4).
type Audit struct {
	// Acknowledged counts redemptions acknowledged to the generator.
	Acknowledged int64 `json:"acknowledged"`
	// Settled counts unknown outcomes that succeeded on retry. Refused counts the rest.
	Settled int64 `json:"unknowns_redeemed"`
	Refused int64 `json:"unknowns_refused"`
	// Listed counts stored redemptions, including those in RolledBack.
	Listed     int64 `json:"listed"`
	RolledBack int64 `json:"rolled_back"`
	// Checked counts codes whose counters were verified.
	Checked int64   `json:"codes_checked"`
	Seconds float64 `json:"seconds"`
	// Violations has at most violationsMax entries.
	Violations []string `json:"violations,omitempty"`
	// More counts violations omitted from Violations.
	More int `json:"more_violations,omitempty"`
}

const (
	violationsMax = 20
	// sampleMax is the sample size for per-code counter checks.
	sampleMax = 200
	// settleTimeout bounds waiting for indexing and resolving unknown outcomes. It is three times
	// the lifetime of a command.
	settleTimeout      = 30 * time.Second
	settlePollInterval = 20 * time.Millisecond
)

// Clean reports whether the audit found no violations.
func (a *Audit) Clean() bool { return len(a.Violations) == 0 }

func (a *Audit) addViolation(format string, args ...any) {
	if len(a.Violations) >= violationsMax {
		a.More++
		return
	}
	a.Violations = append(a.Violations, fmt.Sprintf(format, args...))
}

type auditor struct {
	Audit
	admin      Admin
	shape      *Shape
	sets       []*Set
	acked      []use // acknowledged and settled
	rolledBack []use
	found      []storedRedemption
}

type storedRedemption struct {
	id       uint64
	code     uint64
	amount   int64
	discount int64
	undone   bool
}

// audit returns an error only if the target cannot be queried. Violations are in the result.
func audit(ctx context.Context, admin Admin, shape *Shape, sets []*Set, ledgers []*Ledger) (*Audit, error) {
	start := time.Now()
	a := &auditor{admin: admin, shape: shape, sets: sets}
	for _, l := range ledgers {
		l.uses.each(func(u use) { a.acked = append(a.acked, u) })
		l.undone.each(func(u use) { a.rolledBack = append(a.rolledBack, u) })
		if l.Overflow > 0 {
			a.addViolation("%d unknown outcomes exceed the tracking limit of %d and cannot be resolved", l.Overflow, unknownsMax)
		}
	}
	a.Acknowledged = int64(len(a.acked))
	for _, l := range ledgers {
		if err := a.settle(ctx, l.Unknowns); err != nil {
			return nil, err
		}
	}
	if err := a.list(ctx); err != nil {
		return nil, err
	}
	a.compare()
	a.checkLimits()
	if err := a.checkCounters(ctx); err != nil {
		return nil, err
	}
	a.Seconds = time.Since(start).Seconds()
	return &a.Audit, nil
}

// list waits for the views to catch up, then loads all redemptions in the sets.
func (a *auditor) list(ctx context.Context) error {
	if err := a.awaitLists(ctx); err != nil {
		return err
	}
	for _, set := range a.sets {
		cursor := ""
		for {
			next, err := a.admin.Uses(ctx, set.Campaign, cursor, func(l Listed) { a.addEntry(set, &l) })
			if err != nil {
				return fmt.Errorf("audit: %w", err)
			}
			if next == "" {
				break
			}
			if next == cursor {
				return fmt.Errorf("audit: pagination of %s does not advance", set.Campaign)
			}
			cursor = next
		}
	}
	return nil
}

func (a *auditor) awaitLists(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, settleTimeout)
	defer cancel()
	ticker := time.NewTicker(settlePollInterval)
	defer ticker.Stop()
	for {
		have := int64(0)
		for _, set := range a.sets {
			n, err := a.admin.Count(ctx, set.Campaign)
			if err != nil {
				return fmt.Errorf("audit: %w", err)
			}
			have += n
		}
		if have >= int64(len(a.acked)) {
			return nil
		}
		select {
		case <-ctx.Done():
			return nil // compare reports the missing entries
		case <-ticker.C:
		}
	}
}

func (a *auditor) addEntry(set *Set, l *Listed) {
	if l.Rollback {
		return // counted through its redemption's status
	}
	code, ok := a.shape.Codes.Index(l.Code)
	if !ok || code < set.First || code >= set.First+set.Count {
		a.addViolation("redemption %s in %s uses %q, which is not one of its codes", l.ID, set.Campaign, l.Code)
		return
	}
	f := storedRedemption{id: hashText(l.ID), code: code, amount: l.Amount, discount: l.discount, undone: l.Status == "ROLLED_BACK"}
	if f.undone {
		a.RolledBack++
	}
	a.found = append(a.found, f)
	a.Listed++
}

// compare detects missing, duplicate and unacknowledged redemptions.
func (a *auditor) compare() {
	slices.SortFunc(a.acked, func(x, y use) int { return order(x.id, y.id) })
	slices.SortFunc(a.found, func(x, y storedRedemption) int { return order(x.id, y.id) })
	for i := 1; i < len(a.acked); i++ {
		if a.acked[i].id == a.acked[i-1].id {
			a.addViolation("one redemption was acknowledged to two requests, of code %s", a.shape.Codes.Code(a.acked[i].code))
		}
	}
	i, j := 0, 0
	for i < len(a.acked) || j < len(a.found) {
		switch {
		case j == len(a.found), i < len(a.acked) && a.acked[i].id < a.found[j].id:
			a.addViolation("a redemption of %s was acknowledged and is not listed", a.shape.Codes.Code(a.acked[i].code))
			i++
		case i == len(a.acked), a.found[j].id < a.acked[i].id:
			if j > 0 && a.found[j].id == a.found[j-1].id {
				a.addViolation("a redemption of %s is listed twice", a.shape.Codes.Code(a.found[j].code))
			} else {
				a.addViolation("a redemption of %s is listed but was never acknowledged", a.shape.Codes.Code(a.found[j].code))
			}
			j++
		default:
			if a.acked[i].code != a.found[j].code {
				a.addViolation("a redemption of %s is listed as one of %s", a.shape.Codes.Code(a.acked[i].code), a.shape.Codes.Code(a.found[j].code))
			}
			i++
			j++
		}
	}
}

func order(x, y uint64) int {
	switch {
	case x < y:
		return -1
	case x > y:
		return 1
	}
	return 0
}
