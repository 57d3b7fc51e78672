package automation

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/wire"
)

// Service runs the scheduled tasks of one engine.
type Service struct {
	core         *core.Core
	domain       *domain.Service
	render       *render.Service
	customers    *customers.Service
	orderState   *orderstate.Service
	redemption   *redemption.Service
	orders       *orders.Service
	vouchers     *vouchers.Service
	campaigns    *campaigns.Service
	reports      *reports.Service
	publications *publications.Service
	mail         mailer

	timers      core.DocumentCache[timer]
	automations core.DocumentCache[automations]

	groups []*follower.Group
	locks  follower.Locks // of physical cards, and of the documents that a project's messages share

	abandonedCards, abandonedMessages prometheus.Counter
}

// mailer composes and queues email.
type mailer interface {
	// MailCapacity returns how many more emails a project's queue accepts.
	MailCapacity(project uint32) int
	// Envelope encodes an email as a queue document.
	Envelope(l *core.Email) (catalog.DocumentEntry, error)
	// LocalizedTemplate returns the template, language and shop name for an Accept-Language value.
	LocalizedTemplate(project uint32, template, languages string) (text mails.Text, language, shop string, err error)
	// PublicAddress returns the absolute URL of path.
	PublicAddress(path string) string
	// CardMailErrors returns the delivery errors of gift card emails, by mailName.
	CardMailErrors(project uint32) map[string]string
	// Admins returns the recipients of budget alerts.
	Admins(project uint32) []wire.StaffMember
}

// New returns the scheduler.
func New(b *bootstrap.Base, h *publications.Service, mail mailer) *Service {
	e := &Service{core: b.Core, domain: b.Domain, render: b.Render, customers: b.Customers,
		orderState: b.OrderState, redemption: b.Redemption, orders: b.Orders, vouchers: b.Vouchers,
		campaigns: b.Campaigns, reports: b.Reports, publications: h, mail: mail}
	e.timers.Most = catalog.DocumentsMax
	e.abandonedCards = follower.NewAbandonedCounter(e.core.Registerer, "card_sales")
	e.abandonedMessages = follower.NewAbandonedCounter(e.core.Registerer, "automations")

	for _, config := range e.consumers() {
		e.groups = append(e.groups, follower.NewGroup(e.core, config))
	}

	return e
}

// project runs the tasks of one project.
type project struct {
	*Service
	ordinal uint32
	call    core.Call
	timers  timerCache
	budgets budgetCache

	roundSettings *automations // of the current round of paidFollower
}

func (s *Service) project(ordinal uint32) *project {
	return &project{Service: s, ordinal: ordinal, call: core.SystemCall(ordinal)}
}

func (p *project) settings() *catalog.Project { return p.core.Catalog.View().Project(p.ordinal) }

func (p *project) now() int64 { return p.core.Clock.UnixMilli() }
