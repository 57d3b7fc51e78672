package automation

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The journal is the email outbox. One command queues the emails and advances the cursor by
// compare-and-swap, so each action is emailed once (D3).

// mailBatchSize keeps the command within catalog.CommandBytesMax at maximum message length.
const mailBatchSize = 32

// queueMails queues the next emails as capacity allows.
func (p *project) queueMails(ctx context.Context) error {
	for {
		at, err := p.cursorFor(mailsCursor)
		if at == nil {
			return err
		}
		letters, err := p.nextMails(at)
		if len(letters) == 0 {
			return errors.Join(err, p.maybeCheckpoint(ctx, at))
		}
		delete(p.cursors, mailsCursor) // reload the cursor whatever the outcome
		if err = errors.Join(err, p.commitMails(ctx, at, letters)); err != nil || len(letters) < mailBatchSize {
			return err
		}
	}
}

// nextMails advances the cursor past the actions whose emails it returns, even on error.
func (p *project) nextMails(at *cursor) (letters []catalog.DocumentEntry, err error) {
	capacity := -1 // computed lazily
	err = p.read(at, []shard.Kind{shard.KindMessage}, func(rec *shard.Record) error {
		action, ok := rec.Deed()
		if !ok || action.Channel != wire.ChannelMail {
			return nil
		}
		if capacity < 0 {
			capacity = max(0, min(p.mail.MailCapacity(p.ordinal), mailBatchSize))
		}
		if len(letters) >= capacity {
			return errLater
		}
		written, err := p.mailsFor(&recordedAction{*rec, action})
		if err != nil {
			return err
		}
		all := letters // all of an action's emails, or none
		for _, l := range written {
			entry, err := p.mail.Envelope(l)
			if err != nil {
				return err
			}
			all = append(all, entry)
		}
		letters = all
		return nil
	})
	return letters, err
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

func (p *project) commitMails(ctx context.Context, at *cursor, letters []catalog.DocumentEntry) error {
	text, err := json.Marshal(&at.storedCursor)
	if err != nil {
		return err
	}
	if err := p.core.CheckWritable(&p.call); err != nil {
		return err
	}
	read := catalog.DocumentEntry{Kind: at.checkpoint.Kind, Document: at.checkpoint.Ordinal, Basis: at.checkpoint.Version, Key: at.checkpoint.Key, Body: text}
	_, err = p.core.Change(ctx, catalog.Header{NotAfter: p.core.NotAfter()},
		&catalog.PutDocuments{Project: p.ordinal, Documents: append([]catalog.DocumentEntry{read}, letters...)})
	return err
}
