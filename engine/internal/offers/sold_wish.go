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

// What a buyer says of the gift cards of a line is in its metadata: who gets them, when, and with which words.

const (
	// wishNameCharsMax and wishMessageCharsMax fit on a card that is printed.
	wishNameCharsMax    = 100
	wishMessageCharsMax = 500
	// wishAheadDays lets a card wait for the next birthday.
	wishAheadDays = 370
)

// wishSaid is the wish of a line as it stands there; nil for none.
func wishSaid(it *wire.OrderItem) []byte {
	if said, ok := it.Metadata.Field(wire.CardWishField); ok && string(said) != "null" {
		return said
	}
	return nil
}

// WishOf is what the buyer has said of a card that a sale lists. Nothing is left of it when she was erased.
func WishOf(sale *shard.Record, card *shard.SoldCard) (wish wire.CardWish, err error) {
	items, err := storedItems(sale)
	if err != nil || card.Line < 0 || int(card.Line) >= len(items) {
		return wish, err
	}
	wish, _ = readWish(&items[card.Line]) // it was checked when the order was written
	return wish, nil
}

// wishError says which field of a wish is wrong; "" is all of it.
type wishError struct{ field, why string }

// readWish refuses fields that it does not know: a card with a misspelt deliver_at would come too early.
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

// checkWish refuses what could not be delivered, and fills in the channel.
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

// SendsMail reports whether mails reach anybody.
func (e *Offers) SendsMail() bool { return e.node.SendsMail != nil && e.node.SendsMail() }

// IsAddress reports one e-mail address that a mail can go to.
func IsAddress(text string) bool {
	a, err := mail.ParseAddress(text)
	return err == nil && a.Address == text && len(text) <= catalog.RefBytesMax
}

// deliveryTime reads deliver_at; 0 is at once.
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
