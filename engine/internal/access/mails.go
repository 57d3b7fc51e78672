package access

import (
	"cmp"
	"context"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// An email is stored in the catalog until the mail server accepts it, so it survives restarts and
// node failures.

// Mail is an email to be queued.
type Mail struct {
	To string // an address, without a name
	// Template names a template in package mails.
	Template string
	// Languages are the recipient's, in Accept-Language format.
	Languages string
	// Values fill the template. mails.Shop, mails.Until and mails.Minutes are supplied
	// automatically.
	Values map[string]string
	// Until is the expiry in Unix milliseconds, at which the content is discarded.
	Until int64
}

type mailBody struct {
	To       string            `json:"to"`
	Template string            `json:"template"`
	Language string            `json:"language"`
	Values   map[string]string `json:"values,omitempty"`
	Until    int64             `json:"until"`
	// Customer owns the personal data in the email, and may differ from the recipient.
	Customer coupon.ID `json:"customer,omitzero"`
	// Card keeps the result of card after Values is cleared.
	Card string `json:"card,omitempty"`
	// Next is the time of the next attempt, or the lease expiry while sending.
	Next  int64  `json:"next,omitempty"`
	Tries int    `json:"tries,omitempty"`
	Error string `json:"error,omitempty"`
	// State is wire.MailWaiting or a later state. The document is deleted at mailBody.DeleteAt.
	State    string `json:"state"`
	DeleteAt int64  `json:"forget,omitempty"`
}

const (
	// mailsMax bounds a project's queue, at about 500 bytes each: an hour's outage at three
	// sign-ins per second.
	mailsMax = 10_000
	// mailTTL is the default retry period.
	mailTTL = 3 * 24 * time.Hour
	// mailRetention applies to abandoned and demo emails.
	mailRetention = 7 * 24 * time.Hour
)

// SendsMail reports whether email is available. Features that need it should be hidden otherwise.
func (p *Service) SendsMail() bool { return p.mailQueue.mailer() != nil || p.mailQueue.shown }

// ServesAt sets the public URL to use if Config.PublicURL is empty.
func (p *Service) ServesAt(url string) { p.mailQueue.address.Store(&url) }

// PublicAddress returns the public URL of path, as used in emails.
func (p *Service) PublicAddress(path string) string {
	base := p.domain.PublicURL
	if stored := p.mailQueue.address.Load(); base == "" && stored != nil {
		base = *stored
	}
	return strings.TrimSuffix(base, "/") + path
}

// SendMail durably queues an email; delivery failures appear in the email list. Callers must rate
// limit unauthenticated use.
func (p *Service) SendMail(ctx context.Context, c *core.Call, m *Mail) error {
	if !p.SendsMail() {
		return core.Fail(c, wire.KeyNotSupported, "No mail server is configured: set --mail-server")
	}
	kind, err := mails.Find(m.Template)
	if err != nil {
		return core.AsWire(c, err)
	}
	if err := checkMember(c, m.To, ""); err != nil {
		return err
	}
	v, now := p.core.Catalog.View(), p.core.Clock.UnixMilli()
	if v.CountDocuments(c.Caller.Project, catalog.DocumentMail) >= mailsMax {
		return core.Fail(c, wire.KeyCapacity, "The email queue is full: check the mail server")
	}
	call := core.Call{Languages: m.Languages}
	body := mailBody{To: m.To, Template: m.Template, Language: p.mailLanguage(v, c.Caller.Project, kind, domain.Languages(&call)),
		Values: map[string]string{}, Until: m.Until}
	if body.Until == 0 {
		body.Until = now + mailTTL.Milliseconds()
	}
	for name, value := range m.Values {
		body.Values[name] = value
	}
	if _, set := body.Values[mails.Minutes]; !set {
		body.Values[mails.Minutes] = strconv.FormatInt((body.Until-now)/time.Minute.Milliseconds(), 10)
	}
	text, err := p.encodeNewMail(&body)
	if err != nil {
		return core.AsWire(c, err)
	}
	put := &catalog.PutDocument{Project: c.Caller.Project, Kind: catalog.DocumentMail, Body: text}
	own := *c
	own.Key = "" // belongs to the triggering change
	if _, err := p.core.ChangeCatalog(ctx, &own, core.OpMail, put, put); err != nil {
		return err
	}
	p.mailQueue.wake()
	return nil
}

func (p *Service) encodeNewMail(body *mailBody) ([]byte, error) {
	body.Next, body.State = p.core.Clock.UnixMilli(), wire.MailWaiting
	if p.mailQueue.shown {
		body.State, body.DeleteAt = wire.MailShown, body.Next+mailRetention.Milliseconds()
	}
	return json.Marshal(body)
}

// mailLanguage returns the first wanted language that has a template.
func (p *Service) mailLanguage(v catalog.View, project uint32, kind *mails.Kind, wanted []string) string {
	there := discount.Message{Text: mails.English, In: map[string]string{}}
	for tag := range p.core.Languages.Mail(kind) {
		there.In[tag] = tag
	}
	v.EachDocument(project, catalog.DocumentMailText, func(d *catalog.Document) {
		if name, tag, _ := strings.Cut(d.Key, mailTextSeparator); name == kind.Name {
			there.In[tag] = tag
		}
	})
	return there.For(wanted)
}

// mailText returns the project's override or the built-in template.
func (p *Service) mailText(v catalog.View, project uint32, kind *mails.Kind, language string) mails.Text {
	if d, ok := v.DocumentByRef(project, catalog.DocumentMailText, kind.Name+mailTextSeparator+language); ok {
		if own, readable := p.mailQueue.texts.Of(d); readable {
			return *own
		}
	}
	if text, ok := p.core.Languages.Mail(kind)[language]; ok {
		return text
	}
	return kind.In[mails.English] // the project's text was deleted meanwhile
}

func (e *Service) composeMail(v catalog.View, d *catalog.Document, body *mailBody) (*mails.Message, error) {
	kind, err := mails.Find(body.Template)
	if err != nil {
		return nil, err // template from a newer version
	}
	values := map[string]string{}
	for name, value := range body.Values {
		values[name] = value
	}
	p := v.Project(d.Project)
	zone, err := e.domain.Zones.Find(p.TimeZone)
	if err != nil {
		zone = time.UTC
	}
	values[mails.Shop], values[mails.Until] = e.shopName(p), e.core.Languages.Forms(body.Language).TimeOf(time.UnixMilli(body.Until).In(zone))
	m := e.mailText(v, d.Project, kind, body.Language).Fill(values)
	m.ID, m.To = d.ID, body.To
	return &m, nil
}

func (e *Service) shopName(p *catalog.Project) string {
	return cmp.Or(e.configuredShopName(p), authenticatorIssuer)
}

// configuredShopName returns "" if no shop name is configured.
func (e *Service) configuredShopName(p *catalog.Project) string {
	if p.DisplayName != "" {
		return p.DisplayName
	}
	if p.Name != domain.DefaultProject {
		return p.Name
	}
	if m := e.mailQueue.mailer(); m != nil {
		return m.Name()
	}
	return ""
}

// Mails lists queued and abandoned emails, newest first. Demo email content includes credentials,
// so reading it requires permission to manage the team.
func (p *Service) Mails(ctx context.Context, c core.Call) (*wire.List[wire.Mail], error) {
	if err := p.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	v, out := p.core.Catalog.View(), lists.EmptyList[wire.Mail](wire.ListData)
	showFull := p.mailQueue.shown && c.Caller.May(staff.Access, staff.Change) && !p.isLimitedMember(v, &c.Caller)
	all := v.ListDocuments(catalog.DocumentMail, catalog.Query[catalog.Document]{Project: c.Caller.Project, Limit: mailListLimit, Descending: true})
	for _, d := range all.Items {
		out.Data = append(out.Data, p.renderMail(v, d, showFull))
	}
	out.Total, out.HasMore = int64(all.Total), all.Total > len(out.Data)
	return out, nil
}

const mailListLimit = 100

func (p *Service) renderMail(v catalog.View, d *catalog.Document, showFull bool) wire.Mail {
	out := wire.Mail{ID: d.ID, State: wire.MailWaiting, CreatedAt: wire.Time(d.Created), Object: "mail"}
	body, ok := p.mailQueue.bodies.Of(d)
	if !ok {
		return out
	}
	out.To, out.Template, out.Language, out.State, out.Tries, out.Error = body.To, body.Template, body.Language, body.State, body.Tries, body.Error
	if body.State == wire.MailWaiting {
		out.NextAt, out.EndsAt = wire.Time(body.Next), wire.Time(body.Until)
	}
	if !showFull || body.State != wire.MailShown {
		return out
	}
	if m, err := p.composeMail(v, d, body); err == nil {
		out.Subject, out.Text = m.Subject, m.Text
	}
	return out
}

// DeleteMail deletes an email, canceling it if still queued.
func (p *Service) DeleteMail(ctx context.Context, c core.Call, id string) error {
	return p.core.DeleteDocument(ctx, &c, mailKind, id)
}

var mailKind = core.DocumentKind{Kind: catalog.DocumentMail, Name: "mail", Op: core.OpMail, Invalid: wire.KeyInvalidPayload}
