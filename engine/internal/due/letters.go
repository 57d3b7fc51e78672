package due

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

// lettersAtOnce keeps the command within catalog.CommandBytesMax at maximum message length.
const lettersAtOnce = 32

// postLetters queues the next emails as capacity allows.
func (p *project) postLetters(ctx context.Context) error {
	for {
		at, err := p.placeFor(forLetters)
		if at == nil {
			return err
		}
		letters, err := p.nextLetters(at)
		if len(letters) == 0 {
			return errors.Join(err, p.noteSeldom(ctx, at))
		}
		delete(p.places, forLetters) // reload the cursor whatever the outcome
		if err = errors.Join(err, p.post(ctx, at, letters)); err != nil || len(letters) < lettersAtOnce {
			return err
		}
	}
}

// nextLetters advances the cursor past the actions whose emails it returns, even on error.
func (p *project) nextLetters(at *place) (letters []catalog.DocumentEntry, err error) {
	room := -1 // computed lazily
	err = p.read(at, []shard.Kind{shard.KindMessage}, func(rec *shard.Record) error {
		deed, ok := rec.Deed()
		if !ok || deed.Channel != wire.ChannelMail {
			return nil
		}
		if room < 0 {
			room = max(0, min(p.Post.Room(p.ordinal), lettersAtOnce))
		}
		if len(letters) >= room {
			return errLater
		}
		written, err := p.lettersOf(&done{*rec, deed})
		if err != nil {
			return err
		}
		all := letters // all of an action's emails, or none
		for _, l := range written {
			entry, err := p.Post.Envelope(l)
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

// lettersOf returns the emails for an action.
func (p *project) lettersOf(d *done) ([]*core.Letter, error) {
	switch d.Event {
	case wire.EventCardDue:
		return p.letterOfCard(d)
	case wire.EventBudget:
		return p.lettersOfBudget(d)
	}
	return p.letterOfMessage(d)
}

func (p *project) post(ctx context.Context, at *place, letters []catalog.DocumentEntry) error {
	text, err := json.Marshal(&at.placeContent)
	if err != nil {
		return err
	}
	if err := p.core.MayChange(&p.call); err != nil {
		return err
	}
	read := catalog.DocumentEntry{Kind: at.noted.Kind, Document: at.noted.Ordinal, Basis: at.noted.Version, Key: at.noted.Key, Body: text}
	_, err = p.core.Change(ctx, catalog.Header{NotAfter: p.core.NotAfter()},
		&catalog.PutDocuments{Project: p.ordinal, Documents: append([]catalog.DocumentEntry{read}, letters...)})
	return err
}
