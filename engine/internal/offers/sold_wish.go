package offers

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/mail"
	"strings"
	"time"
	"unicode/utf8"

	"golang.org/x/text/language"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A line's metadata holds the delivery options of its gift cards: recipient, time and message.

const (
	// wishNameCharsMax and wishMessageCharsMax fit on a printed card.
	wishNameCharsMax    = 100
	wishMessageCharsMax = 500
	// wishAheadDays allows scheduling for the next birthday.
	wishAheadDays = 370
)

// wishSaid returns a line's raw delivery options, or nil.
func wishSaid(it *wire.OrderItem) []byte {
	if said, ok := it.Metadata.Field(wire.CardWishField); ok && string(said) != "null" {
		return said
	}
	return nil
}

// WishOf returns a sold card's delivery options. They are empty if the buyer was erased.
func WishOf(sale *shard.Record, card *shard.SoldCard) (wish wire.CardWish, err error) {
	items, err := storedItems(sale)
	if err != nil || card.Line < 0 || int(card.Line) >= len(items) {
		return wish, err
	}
	wish, _ = readWish(&items[card.Line]) // validated when the order was written
	return wish, nil
}

// wishError names an invalid field; "" means the whole object.
type wishError struct{ field, why string }

// readWish rejects unknown fields, since a misspelled deliver_at would deliver the card early.
func readWish(it *wire.OrderItem) (wish wire.CardWish, bad *wishError) {
	said := wishSaid(it)
	if said == nil {
		return wish, nil
	}
	d := json.NewDecoder(bytes.NewReader(said))
	d.DisallowUnknownFields()
	var mistyped *json.UnmarshalTypeError
	switch err := d.Decode(&wish); {
	case errors.As(err, &mistyped) && mistyped.Field != "":
		return wish, &wishError{mistyped.Field, "must be a string"}
	case mistyped != nil:
		return wish, &wishError{"", "must be an object"}
	case err != nil:
		return wish, &wishError{"", "has an " + strings.TrimPrefix(err.Error(), "json: ") + "; valid fields: email, to, from, message, language, deliver_at, channel and code"}
	}
	return wish, nil
}

// checkWish validates delivery options and defaults the channel.
func (e *Offers) checkWish(wish *wire.CardWish) *wishError {
	for _, text := range [...]struct {
		field, value string
		most         int
	}{{"to", wish.To, wishNameCharsMax}, {"from", wish.From, wishNameCharsMax}, {"message", wish.Message, wishMessageCharsMax}} {
		if utf8.RuneCountInString(text.value) > text.most {
			return &wishError{text.field, fmt.Sprintf("has more than %d characters", text.most)}
		}
	}
	if _, err := language.Parse(wish.Language); wish.Language != "" && err != nil {
		return &wishError{"language", "must be a language tag such as de or pt-BR"}
	}
	if wish.Email != "" && !IsAddress(wish.Email) {
		return &wishError{"email", "must be a single email address without a display name"}
	}
	if wish.Channel == "" {
		if wish.Channel = wire.ChannelPage; wish.Email != "" {
			wish.Channel = wire.ChannelMail
		}
	}
	switch {
	case wish.Channel != wire.ChannelMail && wish.Channel != wire.ChannelPage && wish.Channel != wire.ChannelEvent:
		return &wishError{"channel", "must be mail, page or event"}
	case wish.Channel == wire.ChannelMail && wish.Email == "":
		return &wishError{"email", "is required for delivery by email"}
	case wish.Channel == wire.ChannelMail && !e.SendsMail():
		return &wishError{"channel", "is mail, but no mail server is configured: set --mail-server, or use page or event"}
	}
	return nil
}

// SendsMail reports whether email delivery is configured.
func (e *Offers) SendsMail() bool { return e.node.SendsMail != nil && e.node.SendsMail() }

// IsAddress reports whether text is a single bare email address.
func IsAddress(text string) bool {
	a, err := mail.ParseAddress(text)
	return err == nil && a.Address == text && len(text) <= catalog.RefBytesMax
}

// deliveryTime parses deliver_at; 0 means immediately.
func deliveryTime(said string, zone *time.Location, now int64) (int64, *wishError) {
	if said == "" {
		return 0, nil
	}
	for _, layout := range [...]string{time.RFC3339, "2006-01-02T15:04Z07:00", "2006-01-02T15:04:05", "2006-01-02T15:04", time.DateOnly} {
		t, err := time.ParseInLocation(layout, said, zone)
		switch {
		case err != nil:
		case t.After(time.UnixMilli(now).AddDate(0, 0, wishAheadDays)):
			return 0, &wishError{"deliver_at", fmt.Sprintf("is more than %d days ahead", wishAheadDays)}
		default:
			return max(t.UnixMilli(), 0), nil
		}
	}
	return 0, &wishError{"deliver_at", "must be like 2026-12-24T18:00 (in the project's time zone) or 2026-12-24T18:00:00+01:00"}
}
