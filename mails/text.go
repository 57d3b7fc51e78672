package mails

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Text is what a mail says. Fields stand in braces: {link}. An empty line begins a paragraph.
type Text struct {
	Subject string `json:"subject"`
	Body    string `json:"body"`
}

// Names of mails.
const (
	// Invitation goes to somebody who is to join the team.
	Invitation = "invitation"
	// Reset goes to a member of the team who has asked for another password.
	Reset = "reset"
	// SignInCode goes to a customer who has asked to be let in.
	SignInCode = "sign_in_code"
	// WebhookEnded goes to owners and admins when a webhook was switched off.
	WebhookEnded = "webhook_ended"
	// WebhookRefused goes to them when events of a webhook were given up, or too many wait.
	WebhookRefused = "webhook_refused"
	// SourceStopped goes to them when commands wait in a queue until somebody does something.
	SourceStopped = "source_stopped"
	// RequestWaits goes to who can decide a request, and RequestAnswered to who has asked.
	RequestWaits    = "request_waits"
	RequestAnswered = "request_answered"
	// GiftCard goes to whom somebody has bought a gift card for.
	GiftCard = "gift_card"
	// GiftCardPage is no mail: it is such a card as a page to print.
	GiftCardPage = "gift_card_page"
	// StopPage and StoppedPage are pages, too: where a customer ends the mails of automations, which have the names of their
	// kinds in package wire.
	StopPage    = "stop_page"
	StoppedPage = "stopped_page"
)

// Kind is a mail that the server sends.
type Kind struct {
	Name string
	// Fields may stand in its text. Of a mail that strangers can cause none is theirs to choose:
	// else they would have the shop send their words to anybody.
	Fields []string
	// Need is the field without which the mail is of no use.
	Need string
	// In has its text by language.
	In map[string]Text
}

// Fields that the engine fills in for every mail that has them.
const (
	Shop    = "shop"    // the shop's name
	Until   = "until"   // when the mail is of no use any more
	Minutes = "minutes" // how long that is
)

// Fields that look like what they are.
const (
	fieldLink = "link"
	fieldCode = "code"
	// fieldStop is the link that ends such mails. A mail that has it says so in its head, too.
	fieldStop = "stop"
	// fieldMessage keeps its lines, and is shown as somebody else's words.
	fieldMessage = "message"
)

// optional are fields without which a line says nothing: it is left out.
var optional = [...]string{"from", fieldMessage, "ends", "worth", "about"}

// Bounds of a text that a project has of its own.
const (
	SubjectCharsMax = 200
	BodyBytesMax    = 8 << 10
)

// English is the language of whoever asks for none that there is.
const English = "en"

// accessKinds let somebody in, or tell the team what has failed.
var accessKinds = [...]Kind{
	{Name: Invitation, Fields: []string{Shop, "name", "inviter", fieldLink, Until}, Need: fieldLink, In: map[string]Text{
		English: {"Your access to {shop}", `Hello {name},

{inviter} invites you to the team of {shop}. With this link you choose your password:

{link}

It opens once, until {until}.

If you do not know what this is about, ignore this mail.
`},
		"de": {"Ihr Zugang zu {shop}", `Guten Tag {name},

{inviter} lädt Sie in das Team von {shop} ein. Mit diesem Link wählen Sie Ihr Passwort:

{link}

Er öffnet sich einmal, bis {until}.

Wenn Sie nicht wissen, worum es geht, beachten Sie diese Mail nicht.
`},
	}},
	{Name: Reset, Fields: []string{Shop, fieldLink, Minutes}, Need: fieldLink, In: map[string]Text{
		English: {"Your new password for {shop}", `Hello,

with this link you choose a new password:

{link}

It opens once, within {minutes} minutes.

If you have not asked for it, ignore this mail: your password stays as it is.
`},
		"de": {"Ihr neues Passwort für {shop}", `Guten Tag,

mit diesem Link wählen Sie ein neues Passwort:

{link}

Er öffnet sich einmal, innerhalb von {minutes} Minuten.

Wenn Sie nicht darum gebeten haben, beachten Sie diese Mail nicht: Ihr Passwort bleibt, wie es ist.
`},
	}},
	{Name: SignInCode, Fields: []string{Shop, fieldCode, Minutes}, Need: fieldCode, In: map[string]Text{
		English: {"Your code for {shop}", `Hello,

your code for {shop} is:

{code}

It opens once, within {minutes} minutes. Give it to nobody: we never ask for it.

If you have not asked for it, ignore this mail.
`},
		"de": {"Ihr Code für {shop}", `Guten Tag,

Ihr Code für {shop} ist:

{code}

Er öffnet sich einmal, innerhalb von {minutes} Minuten. Geben Sie ihn niemandem: Wir fragen nie danach.

Wenn Sie nicht darum gebeten haben, beachten Sie diese Mail nicht.
`},
	}},
	{Name: WebhookEnded, Fields: []string{Shop, "address", "error", fieldLink}, Need: "address", In: map[string]Text{
		English: {"{shop}: events do not arrive any more", `Hello,

a webhook of {shop} was switched off, since its receiver takes no events any more:

{address}

The last answer was: {error}

When the receiver works again, switch the webhook on: {link}
`},
		"de": {"{shop}: Ereignisse kommen nicht mehr an", `Guten Tag,

ein Webhook von {shop} ist abgeschaltet, denn der Empfänger nimmt keine Ereignisse mehr an:

{address}

Die letzte Antwort war: {error}

Wenn der Empfänger wieder geht, schalten Sie den Webhook ein: {link}
`},
	}},
	{Name: WebhookRefused, Fields: []string{Shop, "address", "error", fieldLink}, Need: "address", In: map[string]Text{
		English: {"{shop}: some events do not arrive", `Hello,

a webhook of {shop} does not take all of its events:

{address}

The last answer was: {error}

Each event is tried for three days, and then given up. If very many wait, the oldest are given up earlier. What was sent last: {link}
`},
		"de": {"{shop}: Manche Ereignisse kommen nicht an", `Guten Tag,

ein Webhook von {shop} nimmt nicht alle seine Ereignisse an:

{address}

Die letzte Antwort war: {error}

Jedes Ereignis wird drei Tage lang versucht und dann aufgegeben. Wenn sehr viele warten, werden die ältesten früher aufgegeben. Was zuletzt gesendet wurde: {link}
`},
	}},
	{Name: SourceStopped, Fields: []string{Shop, "address", "error", fieldLink}, Need: "address", In: map[string]Text{
		English: {"{shop}: commands from a queue wait", `Hello,

{shop} takes no more commands from this queue:

{address}

The reason is: {error}

None is lost. They are carried out when this is settled: {link}
`},
		"de": {"{shop}: Befehle aus einer Queue warten", `Guten Tag,

{shop} nimmt aus dieser Queue keine Befehle mehr an:

{address}

Der Grund ist: {error}

Keiner geht verloren. Sie werden ausgeführt, wenn das behoben ist: {link}
`},
	}},
}

// Kinds returns all mails, in the order in which people see them.
func Kinds() []Kind {
	return slices.Concat(accessKinds[:], requestKinds[:], customerKinds[:], automationKinds[:])
}

// Find returns a mail by its name.
func Find(name string) (*Kind, error) {
	kinds := Kinds()
	names := make([]string, 0, len(kinds))
	for i := range kinds {
		if kinds[i].Name == name {
			return &kinds[i], nil
		}
		names = append(names, kinds[i].Name)
	}
	return nil, fmt.Errorf("%q is no mail: there are %s", name, strings.Join(names, ", "))
}

// field is a name in braces.
var field = regexp.MustCompile(`\{([a-z_]+)\}`)

// Check returns the part of a text that cannot be sent, and why.
func (k *Kind) Check(t Text) (part string, err error) {
	subject := utf8.RuneCountInString(t.Subject)
	switch {
	case strings.TrimSpace(t.Subject) == "" || subject > SubjectCharsMax || strings.ContainsFunc(t.Subject, isControl):
		return "subject", fmt.Errorf("must be one line of 1 to %d characters", SubjectCharsMax)
	case len(t.Body) > BodyBytesMax || !utf8.ValidString(t.Body):
		return "body", fmt.Errorf("must have at most %d bytes", BodyBytesMax)
	case slices.Contains(k.Fields, fieldStop) && !strings.Contains(t.Body, "{"+fieldStop+"}"):
		return "body", fmt.Errorf("must have {%s}: by it a customer ends such mails", fieldStop)
	case !strings.Contains(t.Body, "{"+k.Need+"}"):
		return "body", fmt.Errorf("must have {%s}: without it the mail is of no use", k.Need)
	case k.Need != Shop && strings.Contains(t.Subject, "{"+k.Need+"}"):
		return "subject", fmt.Errorf("must not have {%s}: phones show subjects while they are locked", k.Need)
	}
	for _, in := range []struct{ part, text string }{{"subject", t.Subject}, {"body", t.Body}} {
		for _, m := range field.FindAllStringSubmatch(in.text, -1) {
			if !slices.Contains(k.Fields, m[1]) {
				return in.part, fmt.Errorf("has {%s}, which this mail has not: there are {%s}", m[1], strings.Join(k.Fields, "}, {"))
			}
		}
	}
	return "", nil
}
