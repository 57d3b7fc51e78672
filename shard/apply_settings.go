package shard

import (
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Settings changes parameters that affect Apply. They go through the log because every replica and
// replay must use the same values.
type Settings struct {
	// Budget limits the bytes of live records; 0 leaves it unchanged.
	Budget int64
	// Generation is embedded in new IDs; 0 leaves it unchanged. A restore changes it so that lost
	// IDs are never reused.
	Generation uint16
}

func (r *Settings) fields(c *codec.Coder) *codec.Coder {
	c.I64(&r.Budget)
	c.U16(&r.Generation)
	c.Check(r.Budget >= 0 && r.Budget <= tables.BudgetBytesMax, "budget")
	return c
}

// AppendSettings appends the body to dst.
func AppendSettings(dst []byte, r *Settings) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// applySettings is idempotent and writes no record.
func (a *adminRules) applySettings(_ *Header, body []byte, _ *Reply) error {
	var q Settings
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	if q.Budget != 0 {
		a.budget.SetLimit(q.Budget)
	}

	if q.Generation != 0 {
		a.journal.SetGeneration(q.Generation)
	}

	return nil
}
