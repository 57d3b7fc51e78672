package people

import (
	"cmp"
	"context"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// A mail is a document of the catalog until the mail server has taken it over, so that no node
// and no restart loses it. mails_send.go sends it.

// Mail is something that somebody is told.
type Mail struct {
	To string // an address, without a name
	// Template is the name of a mail in package mails.
	Template string
	// Languages are those of the reader, as in Accept-Language.
	Languages string
	// Values fill the fields of the text. mails.Shop, mails.Until and mails.Minutes are known.
	Values map[string]string
	// Until is when the mail is of no use any more, in unix milliseconds: what it holds is
	// forgotten then at the latest.
	Until int64
}

// mailBody is what the catalog keeps of a mail.
type mailBody struct {
	To       string            `json:"to"`
	Template string            `json:"template"`
	Language string            `json:"language"`
	Values   map[string]string `json:"values,omitempty"`
	Until    int64             `json:"until"`
	// Customer is whose texts it has, if that may be somebody else than who gets it.
	Customer coupon.ID `json:"customer,omitzero"`
	// Card keeps the result of card after Values is cleared.
	Card string `json:"card,omitempty"`
	// Next is when it is tried, or tried again; while somebody sends it, when he must have ended.
	Next  int64  `json:"next,omitempty"`
	Tries int    `json:"tries,omitempty"`
	Error string `json:"error,omitempty"`
	// State is one of wire.MailWaiting, …; Forget is when the rest is forgotten, too.
	State  string `json:"state"`
	Forget int64  `json:"forget,omitempty"`
}

const (
	// mailsMax bounds the queue of a project, at some 500 bytes each: an hour without a mail
	// server, while three customers sign in every second.
	mailsMax = 10_000
	// mailLasts is how long a mail is tried that says nothing of itself.
	mailLasts = 3 * 24 * time.Hour
	// mailsKept is how long one sees a mail that was given up, or that a demo shows.
	mailsKept = 7 * 24 * time.Hour
)

// SendsMail reports whether mails reach anybody. Without it nobody should be offered one.
func (e *People) SendsMail() bool { return e.mailQueue.mailer() != nil || e.mailQueue.shown }

// ServesAt says under which address browsers reach the server, where Config.PublicURL does not.
func (e *People) ServesAt(url string) { e.mailQueue.address.Store(&url) }

// PublicAddress is the address of a path for who reads it elsewhere, as in a mail.
func (e *People) PublicAddress(path string) string {
	base := e.offers.PublicURL
	if known := e.mailQueue.address.Load(); base == "" && known != nil {
		base = *known
	}
	return strings.TrimSuffix(base, "/") + path
}

// SendMail puts a mail into the queue. When it returns nil the mail is sent, whatever happens to
// this node; or the page of mails says why not. Whoever calls it for strangers bounds how often.
func (e *People) SendMail(ctx context.Context, c *core.Call, m *Mail) error {
	if !e.SendsMail() {
		return core.Fail(c, wire.KeyNotSupported, "No mail server is configured: set --mail-server")
	}
	kind, err := mails.Find(m.Template)
	if err != nil {
		return core.AsWire(c, err)
	}
	if err := checkMember(c, m.To, ""); err != nil {
		return err
	}
	v, now := e.core.Catalog.View(), e.core.Clock.UnixMilli()
	if v.CountDocuments(c.Caller.Project, catalog.DocumentMail) >= mailsMax {
		return core.Fail(c, wire.KeyCapacity, "The email queue is full: check the mail server")
	}
	asked := core.Call{Languages: m.Languages}
	body := mailBody{To: m.To, Template: m.Template, Language: e.mailLanguage(v, c.Caller.Project, kind, offers.Languages(&asked)),
		Values: map[string]string{}, Until: m.Until}
	if body.Until == 0 {
		body.Until = now + mailLasts.Milliseconds()
	}
	for name, value := range m.Values {
		body.Values[name] = value
	}
	if _, said := body.Values[mails.Minutes]; !said {
		body.Values[mails.Minutes] = strconv.FormatInt((body.Until-now)/time.Minute.Milliseconds(), 10)
	}
	text, err := e.queued(&body)
	if err != nil {
		return core.AsWire(c, err)
	}
	put := &catalog.PutDocument{Project: c.Caller.Project, Kind: catalog.DocumentMail, Body: text}
	own := *c
	own.Key = "" // of the change that the mail is about
	if _, err := e.core.ChangeCatalog(ctx, &own, core.OpMail, put, put); err != nil {
		return err
	}
	e.mailQueue.wake()
	return nil
}

// queued is a new mail as the catalog keeps it.
func (e *People) queued(body *mailBody) ([]byte, error) {
	body.Next, body.State = e.core.Clock.UnixMilli(), wire.MailWaiting
	if e.mailQueue.shown {
		body.State, body.Forget = wire.MailShown, body.Next+mailsKept.Milliseconds()
	}
	return json.Marshal(body)
}

// mailLanguage is the first of the wanted languages that there is a text in.
func (e *People) mailLanguage(v catalog.View, project uint32, kind *mails.Kind, wanted []string) string {
	there := promo.Message{Text: mails.English, In: map[string]string{}}
	for tag := range e.core.Languages.Mail(kind) {
		there.In[tag] = tag
	}
	v.EachDocument(project, catalog.DocumentMailText, func(d *catalog.Document) {
		if name, tag, _ := strings.Cut(d.Key, mailTextMark); name == kind.Name {
			there.In[tag] = tag
		}
	})
	return there.For(wanted)
}

// mailText is what a mail says: the project's own text, or ours.
func (e *People) mailText(v catalog.View, project uint32, kind *mails.Kind, language string) mails.Text {
	if d, ok := v.DocumentByRef(project, catalog.DocumentMailText, kind.Name+mailTextMark+language); ok {
		if own, readable := e.mailQueue.texts.Of(d); readable {
			return *own
		}
	}
	if text, ok := e.core.Languages.Mail(kind)[language]; ok {
		return text
	}
	return kind.In[mails.English] // the project's text was deleted meanwhile
}

// writeMail is the mail as it is sent.
func (e *People) writeMail(v catalog.View, d *catalog.Document, body *mailBody) (*mails.Message, error) {
	kind, err := mails.Find(body.Template)
	if err != nil {
		return nil, err // a later version's
	}
	values := map[string]string{}
	for name, value := range body.Values {
		values[name] = value
	}
	p := v.Project(d.Project)
	zone, err := e.offers.Zones.Find(p.TimeZone)
	if err != nil {
		zone = time.UTC
	}
	values[mails.Shop], values[mails.Until] = e.shopName(p), e.core.Languages.Forms(body.Language).TimeOf(time.UnixMilli(body.Until).In(zone))
	m := e.mailText(v, d.Project, kind, body.Language).Fill(values)
	m.ID, m.To = d.ID, body.To
	return &m, nil
}

func (e *People) shopName(p *catalog.Project) string {
	return cmp.Or(e.givenName(p), authenticatorIssuer)
}

// givenName is empty where nobody has named the shop.
func (e *People) givenName(p *catalog.Project) string {
	if p.DisplayName != "" {
		return p.DisplayName
	}
	if p.Name != offers.DefaultProject {
		return p.Name
	}
	if m := e.mailQueue.mailer(); m != nil {
		return m.Name()
	}
	return ""
}

// Mails lists what waits to be sent and what was given up, the newest first. Only who may change
// the team reads what a demo's mails say: they hold ways in.
func (e *People) Mails(ctx context.Context, c core.Call) (*wire.List[wire.Mail], error) {
	if err := e.offers.MayAdminister(ctx, &c); err != nil {
		return nil, err
	}
	v, out := e.core.Catalog.View(), offers.EmptyList[wire.Mail](wire.ListData)
	whole := e.mailQueue.shown && c.Caller.May(staff.Access, staff.Change)
	all := v.ListDocuments(catalog.DocumentMail, catalog.Query[catalog.Document]{Project: c.Caller.Project, Limit: mailsListed, Descending: true})
	for _, d := range all.Items {
		out.Data = append(out.Data, e.renderMail(v, d, whole))
	}
	out.Total, out.HasMore = int64(all.Total), all.Total > len(out.Data)
	return out, nil
}

// mailsListed is how many mails one sees: those behind them have the same reason.
const mailsListed = 100

func (e *People) renderMail(v catalog.View, d *catalog.Document, whole bool) wire.Mail {
	out := wire.Mail{ID: d.ID, State: wire.MailWaiting, CreatedAt: wire.Time(d.Created), Object: "mail"}
	body, ok := e.mailQueue.bodies.Of(d)
	if !ok {
		return out
	}
	out.To, out.Template, out.Language, out.State, out.Tries, out.Error = body.To, body.Template, body.Language, body.State, body.Tries, body.Error
	if body.State == wire.MailWaiting {
		out.NextAt, out.EndsAt = wire.Time(body.Next), wire.Time(body.Until)
	}
	if !whole || body.State != wire.MailShown {
		return out
	}
	if m, err := e.writeMail(v, d, body); err == nil {
		out.Subject, out.Text = m.Subject, m.Text
	}
	return out
}

// DeleteMail forgets a mail: one that waits is not sent.
func (e *People) DeleteMail(ctx context.Context, c core.Call, id string) error {
	return e.core.DeleteDocument(ctx, &c, mailKind, id)
}

var mailKind = core.DocumentKind{Kind: catalog.DocumentMail, Name: "mail", Op: core.OpMail, Invalid: wire.KeyInvalidPayload}
