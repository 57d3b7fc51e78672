package people

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/wire"
)

// Mails that follow from the journal wait there, and not in the queue: thousands of gift cards may be due at one
// instant, and somebody who signs in then waits for her code. Package due puts them into the queue as it has room.

const (
	// lettersAheadMax is how many mails may be ready to be sent before another letter is taken: some seconds of work.
	lettersAheadMax = 200
	// lettersQueueMax leaves a tenth of the queue to other mails, when the mail server takes none.
	lettersQueueMax = mailsMax - mailsMax/10
)

// RoomForLetters is how many more the queue of a project takes now.
func (e *People) RoomForLetters(project uint32) int {
	v, now, ready := e.core.Catalog.View(), e.core.Clock.UnixMilli(), 0
	v.EachDocument(project, catalog.DocumentMail, func(d *catalog.Document) {
		if body, ok := e.mailQueue.bodies.Of(d); ok && body.State == wire.MailWaiting && body.Next <= now {
			ready++
		}
	})
	return min(lettersAheadMax-ready, lettersQueueMax-v.CountDocuments(project, catalog.DocumentMail))
}

// Envelope is a letter as a document of the queue. It is sent once somebody has put it into the catalog.
func (e *People) Envelope(l *core.Letter) (catalog.DocumentEntry, error) {
	text, err := e.queued(&mailBody{To: l.To, Template: l.Template, Language: l.Language, Values: l.Values, Customer: l.Customer,
		Until: e.core.Clock.UnixMilli() + mailLasts.Milliseconds()})
	return catalog.DocumentEntry{Kind: catalog.DocumentMail, Body: text}, err
}

// Wording is what a mail of a project says to who reads some languages, as in Accept-Language; in which of them; and
// what the shop is called there.
func (e *People) Wording(project uint32, template, languages string) (text mails.Text, language, shop string, err error) {
	kind, err := mails.Find(template)
	if err != nil {
		return text, "", "", err
	}
	v := e.core.Catalog.View()
	language = e.mailLanguage(v, project, kind, offers.Languages(&core.Call{Languages: languages}))
	return e.mailText(v, project, kind, language), language, e.shopName(v.Project(project)), nil
}
