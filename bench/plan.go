package bench

import (
	"context"
	"errors"
)

// Plan describes the data that a benchmark will create.
type Plan struct {
	Campaigns int
	Codes     uint64
	// Balance is the total gift card balance, in minor units.
	Balance int64
	// Products are stored in the catalog, each with its SKUs.
	Products int
}

// Planned returns the plan for c without contacting the target.
func Planned(c *Config) (Plan, error) {
	dry := *c
	dry.Target, dry.Say = Target{Address: "nobody"}, func(string, ...any) {}
	if err := dry.check(); err != nil {
		return Plan{}, err
	}
	s, err := newScenario(&dry)
	if err != nil {
		return Plan{}, err
	}
	b := newBench(&dry)
	if err := s.prepare(context.Background(), b); err != nil && !errors.Is(err, errNeedsAdmin) {
		return Plan{}, err
	}
	p := b.besideSets
	p.Campaigns += len(b.sets)
	for _, set := range b.sets {
		p.Codes += set.Count
		p.Balance += int64(set.Count) * set.Balance
	}
	return p, nil
}
