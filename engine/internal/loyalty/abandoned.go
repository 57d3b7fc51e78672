package loyalty

import (
	"log/slog"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/internal/journal"
)

// abandonedEffects logs and counts the effects that a consumer gives up.
type abandonedEffects struct {
	log   *slog.Logger
	total prometheus.Counter
}

func newAbandonedEffects(co *core.Core, consumer string) abandonedEffects {
	return abandonedEffects{co.Log.With("consumer", consumer), follower.NewAbandonedCounter(co.Registerer, consumer)}
}

func (a abandonedEffects) add(message string, attributes ...any) {
	a.total.Inc()
	a.log.Warn(message, attributes...)
}

// skip abandons an effect of rec if err is permanent, so that other effects and records proceed. It returns
// any other error.
func (a abandonedEffects) skip(err error, message string, rec *journal.Record) error {
	if !domain.IsPermanentError(err) {
		return err
	}

	a.add(message, "record", rec.Seq, "error", err)

	return nil
}
