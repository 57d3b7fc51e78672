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

// The journal is the outbox of mails, as of events. Mails come into the queue by the command that notes how far the journal was
// read, and that is refused if somebody else has noted it meanwhile. So each deed becomes one mail (D3).

// lettersAtOnce keeps the command within catalog.CommandBytesMax, with messages of the longest.
const lettersAtOnce = 32

// postLetters puts the next mails into the queue, as far as it has room.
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
		delete(p.places, forLetters) // whatever becomes of the command, the document says it
		if err = errors.Join(err, p.post(ctx, at, letters)); err != nil || len(letters) < lettersAtOnce {
			return err
		}
	}
}

// nextLetters moves the place behind the deeds whose mails it returns, also with an error.
func (p *project) nextLetters(at *place) (letters []catalog.DocumentEntry, err error) {
	room := -1 // it is asked for when there is a letter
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
		all := letters // a deed has all its letters, or none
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

// lettersOf are the mails that tell of a deed.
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
