package views

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/internal/journal"
)

// LiabilityQuery selects gift card liability and its movements.
type LiabilityQuery struct {
	Project  uint32
	Campaign uint32 // 0: the whole project
	// From and Until are unix milliseconds, [From, Until), to the millisecond. A zero
	// Until is no bound.
	From, Until int64
}

// Liability is the gift card liability for one currency and origin, in minor units.
type Liability struct {
	Currency uint16
	Origin   journal.Origin
	Opening  int64 // at From
	Moved          // between the two
	Closing  int64 // at Until
}

// Liability returns the liability sorted by currency and origin, omitting those with no movement
// before Until. Each costs two reads, regardless of age or card count. asOf is as in ListPage.
func (v *Views) Liability(q LiabilityQuery) (list []Liability, asOf int64, err error) {
	until := q.Until
	if until == 0 {
		until = math.MaxInt64
	}
	if q.From > until {
		return nil, 0, fmt.Errorf("%w: liability from %d until %d", ErrQuery, q.From, q.Until)
	}
	s := projectScope(q.Project)
	if q.Campaign != 0 {
		s = campaignScope(q.Project, q.Campaign)
	}
	err = v.readReports(func(sn *snapshot) error {
		asOf = sn.asOf
		for i := range v.followers {
			known, err := funds(sn.s, i, s)
			if err != nil {
				return err
			}
			for _, of := range known {
				before, err := sn.moved(i, s, of, q.From)
				if err != nil {
					return err
				}
				all, err := sn.moved(i, s, of, until)
				if err != nil {
					return err
				}
				if all != (Moved{}) {
					list = addLiability(list, of, &before, &all)
				}
			}
		}
		return nil
	})
	return list, asOf, err
}

func addLiability(list []Liability, of fund, before, all *Moved) []Liability {
	i, found := slices.BinarySearchFunc(list, of, func(l Liability, of fund) int {
		return cmp.Or(cmp.Compare(l.Currency, of.currency()), cmp.Compare(l.Origin, of.origin()))
	})
	if !found {
		list = slices.Insert(list, i, Liability{Currency: of.currency(), Origin: of.origin()})
	}
	l := &list[i]
	l.Opening += before.Owed()
	l.Closing += all.Owed()
	l.Moved.add(all, 1)
	l.Moved.add(before, -1)
	return list
}

// moved returns the total movements before until, from the head or a single chunk.
func (sn *snapshot) moved(shard int, s scope, of fund, until int64) (Moved, error) {
	var f flow
	prefix := slices.Clip(appendFlow(nil, shard, s, of))
	if err := sn.value(append(prefix, partHead), &f); err != nil || len(f.steps) == 0 || until <= 0 {
		return Moved{}, err
	}
	if until > f.steps[0].stamp {
		return f.until(until), nil
	}
	it, err := sn.iter(appendAt(prefix, partEntry, 0), appendAt(prefix, partEntry, until))
	if err != nil {
		return Moved{}, err
	}
	if !it.Last() {
		return Moved{}, it.Error()
	}
	if err := f.decode(it.Value()); err != nil {
		return Moved{}, err
	}
	return f.until(until), nil
}
