package access

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/wire"
)

// The catalog leader sends emails. It records a lease first, so a new leader does not send the same
// email concurrently, and deletes the email once the server accepts it. Duplicates occur only if
// the process or connection dies in between.

// Mailer delivers emails to a mail server. *mails.SMTP implements it.
type Mailer interface {
	// Send returns nil once the server accepts the email. It must be safe for concurrent use.
	Send(ctx context.Context, m *mails.Message) error
	// Name returns the shop's name, or "".
	Name() string
}

const (
	// mailPollInterval is the polling interval for retries and emails queued by other nodes.
	mailPollInterval = time.Second
	// mailConcurrency bounds connections; mail servers allow about ten per client.
	mailConcurrency = 8
	// mailLease must exceed the send timeout.
	mailLease = mails.SendMax + time.Minute
)

// mailQueue is the node-local state of the email queue.
type mailQueue struct {
	total   *prometheus.CounterVec // by outcome
	lag     prometheus.Gauge
	shown   bool // show emails in the console instead of sending them
	bodies  core.DocumentCache[mailBody]
	texts   core.DocumentCache[mails.Text]
	address atomic.Pointer[string] // see ServesAt
	server  atomic.Pointer[Mailer] // see UseMailer; nil before the first
	kick    chan struct{}

	mu sync.Mutex
	// sent holds emails that were delivered but not yet deleted.
	sent map[uint32]bool // guarded by mu
}

// UseMailer replaces the mailer set by Config.Mail. In-flight emails use the previous one.
func (p *Service) UseMailer(m Mailer) {
	p.mailQueue.server.Store(&m)
	p.mailQueue.wake()
}

// mailer is nil without a mail server.
func (q *mailQueue) mailer() Mailer {
	if m := q.server.Load(); m != nil {
		return *m
	}
	return nil
}

func (q *mailQueue) wake() {
	select {
	case q.kick <- struct{}{}:
	default:
	}
}

func (q *mailQueue) wasSent(ordinal uint32) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.sent[ordinal]
}

func (q *mailQueue) setSent(ordinal uint32, sent bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if !sent {
		delete(q.sent, ordinal)
		return
	}
	if q.sent == nil {
		q.sent = map[uint32]bool{}
	}
	q.sent[ordinal] = true
}

// runMails sends emails until ctx ends, then waits for those in flight.
func (e *Service) runMails(ctx context.Context) {
	var sending sync.WaitGroup
	defer sending.Wait()
	defer e.mailQueue.lag.Set(0)
	free := make(chan struct{}, mailConcurrency)
	t := time.NewTicker(mailPollInterval)
	defer t.Stop()
	for {
		for _, p := range e.core.Catalog.View().Projects() {
			e.sendDue(ctx, p, free, &sending)
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			e.mailQueue.lag.Set(e.mailLag().Seconds())
		case <-e.mailQueue.kick:
		}
	}
}

// sendDue starts sending due emails on the free connections.
func (e *Service) sendDue(ctx context.Context, p *catalog.Project, free chan struct{}, sending *sync.WaitGroup) {
	var due []*catalog.Document
	now, by := e.core.Clock.UnixMilli(), e.mailQueue.mailer()
	e.core.Catalog.View().EachDocument(p.Ordinal, catalog.DocumentMail, func(d *catalog.Document) {
		if body, ok := e.mailQueue.bodies.Of(d); ok && body.dueAt() <= now {
			due = append(due, d)
		}
	})
	for _, d := range due {
		body, _ := e.mailQueue.bodies.Of(d)
		switch {
		case ctx.Err() != nil:
			return
		case body.State != wire.MailWaiting || e.mailQueue.wasSent(d.Ordinal) || e.isForErasedCustomer(body):
			e.removeMail(d)
			continue
		case body.Until <= now:
			e.abandonMail(d, *body, "Expired before delivery. "+body.Error)
			continue
		case by == nil:
			e.core.WarnThrottled("mails-no-server", "emails are queued but this node has no mail server: use the same settings on all nodes")
			continue
		}
		select {
		case free <- struct{}{}:
		default:
			return // a finishing sender wakes the loop
		}
		claimed := *body
		claimed.Next, claimed.Tries = now+mailLease.Milliseconds(), body.Tries+1
		current, ok := e.putMail(ctx, d, &claimed)
		if !ok { // leased by another node, or the write failed
			<-free
			continue
		}
		sending.Go(func() {
			e.sendMail(ctx, by, current, claimed)
			<-free
			e.mailQueue.wake()
		})
	}
}

// dueAt returns the time of the next attempt or of deletion.
func (m *mailBody) dueAt() int64 {
	if m.State == wire.MailWaiting {
		return m.Next
	}
	return m.DeleteAt
}

// sendMail delivers an email and records the outcome.
func (p *Service) sendMail(ctx context.Context, mailer Mailer, d *catalog.Document, body mailBody) {
	sending, cancel := context.WithTimeout(context.WithoutCancel(ctx), mails.SendMax)
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(core.SendGrace, cancel) })()
	m, err := p.composeMail(p.core.Catalog.View(), d, &body)
	if err == nil {
		err = p.checkCardMail(sending, d.Project, &body)
	}
	if errors.Is(err, errCardChanged) {
		p.closeMail(d, body, err.Error())
		return
	}
	if err == nil {
		err = mailer.Send(sending, m)
	}
	if err == nil {
		p.mailQueue.total.WithLabelValues("sent").Inc()
		p.mailQueue.setSent(d.Ordinal, true)
		p.removeSupersededMails(d, &body)
		p.removeMail(d)
		return
	}
	message := strings.ReplaceAll(err.Error(), body.To, "the address")
	if mails.Refused(err) {
		p.abandonMail(d, body, message)
		return
	}
	p.mailQueue.total.WithLabelValues("failed").Inc()
	p.core.WarnThrottled("mails-failed", "failed to send an email; retrying", "mail", d.ID, "tries", body.Tries, "error", message)
	body.Error, body.Next = core.SendError(message), min(p.core.Clock.UnixMilli()+core.SendBackoff(body.Tries).Milliseconds(), body.Until)
	p.putMail(context.WithoutCancel(ctx), d, &body)
}

// abandonMail reports an undeliverable email and closes it.
func (p *Service) abandonMail(d *catalog.Document, body mailBody, reason string) {
	p.mailQueue.total.WithLabelValues("given_up").Inc()
	p.core.WarnThrottled("mails-given-up", "email delivery abandoned", "mail", d.ID, "template", body.Template, "tries", body.Tries, "error", reason)
	p.closeMail(d, body, reason)
}

// closeMail stops all attempts. It keeps the recipient and the reason, and drops the content.
func (p *Service) closeMail(d *catalog.Document, body mailBody, reason string) {
	body.Card = body.card()
	body.State, body.Values, body.Error = wire.MailGivenUp, nil, core.SendError(strings.TrimSpace(reason))
	body.Next, body.DeleteAt = 0, p.core.Clock.UnixMilli()+mailRetention.Milliseconds()
	p.putMail(context.Background(), d, &body)
}

// putMail updates an email unless it was modified concurrently.
func (p *Service) putMail(ctx context.Context, d *catalog.Document, body *mailBody) (*catalog.Document, bool) {
	text, err := json.Marshal(body)
	if err == nil {
		err = p.core.CommitDelivery(ctx, &catalog.PutDocument{Project: d.Project, Kind: d.Kind, Document: d.Ordinal, Basis: d.Version, Body: text})
	}
	if err != nil {
		p.core.WarnThrottled("mails-write", "failed to update a queued email", "mail", d.ID, "error", err)
		return nil, false
	}
	current := p.core.Catalog.View().Document(d.Ordinal)
	return current, current != nil
}

// removeMail deletes an email. The next pass retries failures.
func (p *Service) removeMail(d *catalog.Document) {
	err := p.core.CommitDelivery(context.Background(), &catalog.DeleteDocument{Project: d.Project, Kind: d.Kind, Document: d.Ordinal})
	if err != nil && p.core.Catalog.View().Document(d.Ordinal) != nil {
		p.core.WarnThrottled("mails-write", "failed to delete a queued email", "mail", d.ID, "error", err)
		return
	}
	p.mailQueue.setSent(d.Ordinal, false)
}

func newMailsTotal(reg prometheus.Registerer) *prometheus.CounterVec {
	if reg == nil {
		reg = prometheus.NewRegistry()
	}
	total := prometheus.NewCounterVec(prometheus.CounterOpts{Name: "scrip_engine_mails_total",
		Help: "Emails by outcome: sent, failed (and retried), or given_up."}, []string{"outcome"})
	for _, outcome := range []string{"sent", "failed", "given_up"} {
		total.WithLabelValues(outcome)
	}
	reg.MustRegister(total)
	return total
}
