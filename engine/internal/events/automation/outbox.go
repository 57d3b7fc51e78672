package automation

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// The journal is the email outbox. One command queues the emails and advances the cursor by
// compare-and-swap, so each action is emailed once (D3).

// mailBatchSize keeps the command within catalog.CommandBytesMax at maximum message length.
const mailBatchSize = 32

// outbox collects the emails of a batch. As the batch's cursor, it commits them with the checkpoint.
type outbox struct {
	*follower.JournalCursor

	project  *project
	letters  []catalog.DocumentEntry
	capacity int // of the queue, before letters
}

func (p *project) outboxWorker() follower.Worker {
	box := &outbox{JournalCursor: p.cursor(mailsCursor, journal.KindMessage), project: p}

	f := follower.New(p.core, box, follower.Consumer{
		Wants: func(rec *journal.Record) bool {
			action, ok := rec.Deed()

			return rec.Project == p.ordinal && ok && action.Channel == wire.ChannelMail
		},
		// With one lane, the checkpoint covers exactly the collected emails.
		Keys: func(*journal.Record) ([]follower.Key, error) {
			return []follower.Key{follower.ProjectKey(p.ordinal)}, nil
		},
		Handle:    box.collect,
		BatchSize: mailBatchSize,
	})

	return follower.Worker{Round: f.Round, Followers: []*follower.Follower{f}}
}

// collect adds all of an action's emails, or none.
func (o *outbox) collect(_ context.Context, rec *journal.Record) error {
	p := o.project

	if len(o.letters) == 0 {
		o.capacity = p.mail.MailCapacity(p.ordinal)
	}
	if len(o.letters) >= min(o.capacity, mailBatchSize) {
		return follower.ErrLater
	}

	action, _ := rec.Deed() // the filter has decoded it

	written, err := p.mailsFor(&recordedAction{*rec, action})
	if err != nil {
		return err
	}

	entries := make([]catalog.DocumentEntry, len(written))
	for i, email := range written {
		if entries[i], err = p.mail.Envelope(email); err != nil {
			return err
		}
	}

	o.letters = append(o.letters, entries...)

	return nil
}

// Advance implements follower.Cursor.
func (o *outbox) Advance(ctx context.Context, unfinished []views.Ref) error {
	if len(o.letters) == 0 {
		return o.JournalCursor.Advance(ctx, unfinished)
	}

	letters := o.letters
	o.letters = nil

	checkpoint, err := o.Stage(unfinished)
	if err != nil {
		return err
	}

	return o.project.commitMails(ctx, checkpoint, letters)
}

// mailsFor returns the emails for an action.
func (p *project) mailsFor(d *recordedAction) ([]*core.Email, error) {
	switch d.Event {
	case wire.EventCardDue:
		return p.cardMail(d)
	case wire.EventBudget:
		return p.budgetMails(d)
	}
	return p.customerMail(d)
}

func (p *project) commitMails(ctx context.Context, checkpoint catalog.DocumentEntry, letters []catalog.DocumentEntry) error {
	if err := p.core.CheckWritable(&p.call); err != nil {
		return err
	}

	documents := append([]catalog.DocumentEntry{checkpoint}, letters...)
	_, err := p.core.Change(ctx, catalog.Header{NotAfter: p.core.NotAfter()}, &catalog.PutDocuments{Project: p.ordinal, Documents: documents})

	return err
}
