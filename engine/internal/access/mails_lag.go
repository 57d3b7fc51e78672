package access

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func newMailLag(reg prometheus.Registerer) prometheus.Gauge {
	return promauto.With(reg).NewGauge(prometheus.GaugeOpts{Name: "scrip_engine_mail_lag_seconds",
		Help: "Age in seconds of the oldest queued email. Reported by the leader."})
}

// mailLag returns the age of the oldest queued email, or zero if there is none.
func (e *Service) mailLag() time.Duration {
	v, now := e.core.Catalog.View(), e.core.Clock.UnixMilli()
	oldest := now
	for _, p := range v.Projects() {
		v.EachDocument(p.Ordinal, catalog.DocumentMail, func(d *catalog.Document) {
			if body, ok := e.mailQueue.bodies.Of(d); ok && body.State == wire.MailWaiting {
				oldest = min(oldest, d.Created)
			}
		})
	}
	return time.Duration(now-oldest) * time.Millisecond
}
