package mails

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Text is an email template with placeholders such as {link}. Blank lines separate paragraphs.
type Text struct {
	Subject string `json:"subject"`
	Body    string `json:"body"`
}

// Template names.
const (
	// Invitation invites a new team member.
	Invitation = "invitation"
	// Reset carries a password reset link.
	Reset = "reset"
	// SignInCode carries a customer's sign-in code.
	SignInCode = "sign_in_code"
	// WebhookEnded notifies owners and admins that a webhook was disabled.
	WebhookEnded = "webhook_ended"
	// WebhookRefused notifies them of dropped webhook events or a large backlog.
	WebhookRefused = "webhook_refused"
	// SourceStopped notifies them that a command queue needs intervention.
	SourceStopped = "source_stopped"
	// SinkFailing notifies owners and admins that a queue or database is not receiving events.
	SinkFailing = "sink_failing"
	// RequestWaits notifies approvers, and RequestAnswered the requester.
	RequestWaits    = "request_waits"
	RequestAnswered = "request_answered"
	// GiftCard delivers a purchased gift card to its recipient.
	GiftCard = "gift_card"
	// GiftCardPage is the printable page for a gift card.
	GiftCardPage = "gift_card_page"
	// StopPage and StoppedPage are the unsubscribe pages for automation emails, whose templates are
	// named after the automation kinds in package wire.
	StopPage    = "stop_page"
	StoppedPage = "stopped_page"
)

// Kind describes a type of email.
type Kind struct {
	Name string
	// Fields lists the allowed placeholders. If anonymous users can trigger the email, none may be
	// under their control, or they could send arbitrary text through the shop.
	Fields []string
	// Need is the required placeholder.
	Need string
	// In maps languages to templates.
	In map[string]Text
}

// Placeholders that the engine fills in automatically.
const (
	Shop    = "shop"    // the shop's name
	Until   = "until"   // expiration time
	Minutes = "minutes" // minutes until expiration
)

// Placeholders with special rendering.
const (
	fieldLink = "link"
	fieldCode = "code"
	// fieldUnsubscribe is the unsubscribe link. It also sets List-Unsubscribe.
	fieldUnsubscribe = "stop"
	// fieldMessage keeps its line breaks and is styled as a quotation.
	fieldMessage = "message"
)

// optionalFields lists placeholders whose line is dropped if they are empty.
var optionalFields = [...]string{"from", fieldMessage, "ends", "worth", "about"}

// Limits on custom templates.
const (
	SubjectCharsMax = 200
	BodyBytesMax    = 8 << 10
)

// English is the fallback language.
const English = "en"

// accessKinds holds sign-in emails and failure alerts.
var accessKinds = [...]Kind{
	{Name: Invitation, Fields: []string{Shop, "name", "inviter", fieldLink, Until}, Need: fieldLink, In: map[string]Text{
		English: {"Your access to {shop}", "Hello {name},\n\n{inviter} has invited you to join the {shop} team. Use this link to set your password:\n\n{link}\n\nThe link can be used once and is valid until {until}.\n\nIf you were not expecting this invitation, you can ignore this email.\n"},
		"de":    {"Ihr Zugang zu {shop}", "Guten Tag {name},\n\n{inviter} lädt Sie in das Team von {shop} ein. Über diesen Link legen Sie Ihr Passwort fest:\n\n{link}\n\nDer Link ist einmalig verwendbar und gilt bis {until}.\n\nFalls Sie keine Einladung erwartet haben, können Sie diese E-Mail ignorieren.\n"},
	}},
	{Name: Reset, Fields: []string{Shop, fieldLink, Minutes}, Need: fieldLink, In: map[string]Text{
		English: {"Reset your password for {shop}", "Hello,\n\nUse this link to set a new password:\n\n{link}\n\nThe link can be used once and expires in {minutes} minutes.\n\nIf you did not request this, you can ignore this email. Your password will not change.\n"},
		"de":    {"Passwort für {shop} zurücksetzen", "Guten Tag,\n\nüber diesen Link legen Sie ein neues Passwort fest:\n\n{link}\n\nDer Link ist einmalig verwendbar und {minutes} Minuten gültig.\n\nFalls Sie ihn nicht angefordert haben, können Sie diese E-Mail ignorieren. Ihr Passwort bleibt unverändert.\n"},
	}},
	{Name: SignInCode, Fields: []string{Shop, fieldCode, Minutes}, Need: fieldCode, In: map[string]Text{
		English: {"Your code for {shop}", "Hello,\n\nYour sign-in code for {shop} is:\n\n{code}\n\nIt can be used once and expires in {minutes} minutes. Do not share it. We will never ask you for it.\n\nIf you did not request this code, you can ignore this email.\n"},
		"de":    {"Ihr Code für {shop}", "Guten Tag,\n\nIhr Anmeldecode für {shop} lautet:\n\n{code}\n\nEr ist einmalig verwendbar und {minutes} Minuten gültig. Geben Sie ihn nicht weiter. Wir werden Sie nie danach fragen.\n\nFalls Sie ihn nicht angefordert haben, können Sie diese E-Mail ignorieren.\n"},
	}},
	{Name: "role_granted", Fields: []string{Shop, "key", "who", "role", fieldLink}, Need: "who", In: map[string]Text{
		English: {"{shop}: an API key granted access", "Hello,\n\nThe API key {key} gave {who} access to {shop} with the role {role}.\n\nIf you did not expect this, revoke the key and disable the account: {link}\n"},
		"de":    {"{shop}: Zugang per API-Schlüssel vergeben", "Guten Tag,\n\nder API-Schlüssel {key} hat {who} Zugang zu {shop} mit der Rolle {role} gegeben.\n\nFalls Sie das nicht erwartet haben, widerrufen Sie den Schlüssel und sperren Sie das Konto: {link}\n"},
	}},
	{Name: WebhookEnded, Fields: []string{Shop, "address", "error", fieldLink}, Need: "address", In: map[string]Text{
		English: {"{shop}: webhook disabled", "Hello,\n\nA webhook for {shop} was disabled because its endpoint no longer accepts events:\n\n{address}\n\nLast response: {error}\n\nOnce the endpoint is fixed, enable the webhook again: {link}\n"},
		"de":    {"{shop}: Webhook deaktiviert", "Guten Tag,\n\nein Webhook von {shop} wurde deaktiviert, weil der Endpunkt keine Ereignisse mehr annimmt:\n\n{address}\n\nLetzte Antwort: {error}\n\nAktivieren Sie den Webhook, sobald der Endpunkt wieder funktioniert: {link}\n"},
	}},
	{Name: WebhookRefused, Fields: []string{Shop, "address", "error", fieldLink}, Need: "address", In: map[string]Text{
		English: {"{shop}: webhook deliveries are failing", "Hello,\n\nSome deliveries to a webhook for {shop} are failing:\n\n{address}\n\nLast response: {error}\n\nEach event is retried for three days. If the backlog grows too large, the oldest events are dropped sooner. Recent deliveries: {link}\n"},
		"de":    {"{shop}: Webhook-Zustellungen schlagen fehl", "Guten Tag,\n\neinige Zustellungen an einen Webhook von {shop} schlagen fehl:\n\n{address}\n\nLetzte Antwort: {error}\n\nDie Zustellung wird drei Tage lang wiederholt. Bei großem Rückstau werden die ältesten Ereignisse früher verworfen. Letzte Zustellungen: {link}\n"},
	}},
	{Name: SinkFailing, Fields: []string{Shop, "address", "error", fieldLink}, Need: "address", In: map[string]Text{
		English: {"{shop}: event delivery is failing", "Hello,\n\n{shop} cannot deliver events to this queue or database:\n\n{address}\n\nReason: {error}\n\nThe events will be delivered once the problem is fixed: {link}\n"},
		"de":    {"{shop}: Ereignisse werden nicht zugestellt", "Guten Tag,\n\n{shop} kann keine Ereignisse an diese Queue oder Datenbank zustellen:\n\n{address}\n\nGrund: {error}\n\nDie Ereignisse werden zugestellt, sobald das Problem behoben ist: {link}\n"},
	}},
	{Name: SourceStopped, Fields: []string{Shop, "address", "error", fieldLink}, Need: "address", In: map[string]Text{
		English: {"{shop}: queue processing has stopped", "Hello,\n\n{shop} has stopped processing commands from this queue:\n\n{address}\n\nReason: {error}\n\nThe commands remain in the queue and will be processed once the problem is fixed: {link}\n"},
		"de":    {"{shop}: Queue-Verarbeitung angehalten", "Guten Tag,\n\n{shop} verarbeitet keine Befehle aus dieser Queue mehr:\n\n{address}\n\nGrund: {error}\n\nDie Befehle bleiben in der Queue und werden ausgeführt, sobald das Problem behoben ist: {link}\n"},
	}},
}

// Kinds returns all email types in display order.
func Kinds() []Kind {
	return slices.Concat(accessKinds[:], approvalKinds[:], customerKinds[:], automationKinds[:])
}

// Find returns the email type with the given name.
func Find(name string) (*Kind, error) {
	kinds := Kinds()
	names := make([]string, 0, len(kinds))
	for i := range kinds {
		if kinds[i].Name == name {
			return &kinds[i], nil
		}
		names = append(names, kinds[i].Name)
	}
	return nil, fmt.Errorf("%q is not an email template; valid names: %s", name, strings.Join(names, ", "))
}

var placeholderPattern = regexp.MustCompile(`\{([a-z_]+)\}`)

// Check validates a template. On error it also returns "subject" or "body".
func (k *Kind) Check(t Text) (part string, err error) {
	subject := utf8.RuneCountInString(t.Subject)
	switch {
	case strings.TrimSpace(t.Subject) == "" || subject > SubjectCharsMax || strings.ContainsFunc(t.Subject, isControl):
		return "subject", fmt.Errorf("must be one line of 1 to %d characters", SubjectCharsMax)
	case len(t.Body) > BodyBytesMax || !utf8.ValidString(t.Body):
		return "body", fmt.Errorf("must have at most %d bytes", BodyBytesMax)
	case slices.Contains(k.Fields, fieldUnsubscribe) && !strings.Contains(t.Body, "{"+fieldUnsubscribe+"}"):
		return "body", fmt.Errorf("must contain {%s}, the unsubscribe link", fieldUnsubscribe)
	case !strings.Contains(t.Body, "{"+k.Need+"}"):
		return "body", fmt.Errorf("must contain {%s}, which the recipient needs", k.Need)
	case k.Need != Shop && strings.Contains(t.Subject, "{"+k.Need+"}"):
		return "subject", fmt.Errorf("must not contain {%s}: subjects are visible on lock screens", k.Need)
	}
	for _, in := range []struct{ part, text string }{{"subject", t.Subject}, {"body", t.Body}} {
		for _, m := range placeholderPattern.FindAllStringSubmatch(in.text, -1) {
			if !slices.Contains(k.Fields, m[1]) {
				return in.part, fmt.Errorf("contains the unknown placeholder {%s}; valid placeholders: {%s}", m[1], strings.Join(k.Fields, "}, {"))
			}
		}
	}
	return "", nil
}
