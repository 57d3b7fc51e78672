package orderstate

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

	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A line's metadata holds the delivery options of its gift cards: recipient, time and message.

const (
	// deliveryNameCharsMax and deliveryMessageCharsMax fit on a printed card.
	deliveryNameCharsMax    = 100
	deliveryMessageCharsMax = 500
	// deliveryDaysMax allows scheduling for the next birthday.
	deliveryDaysMax = 370
)

// rawDelivery returns a line's raw delivery options, or nil.
func rawDelivery(it *wire.OrderItem) []byte {
	if requested, ok := it.Metadata.Field(wire.CardWishField); ok && string(requested) != "null" {
		return requested
	}
	return nil
}

// DeliveryOf returns a sold card's delivery options. They are empty if the buyer was erased.
func DeliveryOf(sale *journal.Record, card *journal.SoldCard) (delivery wire.CardWish, err error) {
	items, err := render.StoredItems(sale)
	if err != nil || card.Line < 0 || int(card.Line) >= len(items) {
		return delivery, err
	}
	delivery, _ = parseDelivery(&items[card.Line]) // validated when the order was written
	return delivery, nil
}

// deliveryError names an invalid field; "" means the whole object.
type deliveryError struct{ field, reason string }

// parseDelivery rejects unknown fields, since a misspelled deliver_at would deliver the card early.
func parseDelivery(it *wire.OrderItem) (delivery wire.CardWish, bad *deliveryError) {
	requested := rawDelivery(it)
	if requested == nil {
		return delivery, nil
	}
	d := json.NewDecoder(bytes.NewReader(requested))
	d.DisallowUnknownFields()
	var mistyped *json.UnmarshalTypeError
	switch err := d.Decode(&delivery); {
	case errors.As(err, &mistyped) && mistyped.Field != "":
		return delivery, &deliveryError{mistyped.Field, "must be a string"}
	case mistyped != nil:
		return delivery, &deliveryError{"", "must be an object"}
	case err != nil:
		return delivery, &deliveryError{"", "has an " + strings.TrimPrefix(err.Error(), "json: ") + "; valid fields: email, to, from, message, language, deliver_at, channel and code"}
	}
	return delivery, nil
}

// checkDelivery validates delivery options and defaults the channel.
func (svc *Service) checkDelivery(delivery *wire.CardWish) *deliveryError {
	for _, text := range [...]struct {
		field, value string
		most         int
	}{{"to", delivery.To, deliveryNameCharsMax}, {"from", delivery.From, deliveryNameCharsMax}, {"message", delivery.Message, deliveryMessageCharsMax}} {
		if utf8.RuneCountInString(text.value) > text.most {
			return &deliveryError{text.field, fmt.Sprintf("has more than %d characters", text.most)}
		}
	}
	if _, err := language.Parse(delivery.Language); delivery.Language != "" && err != nil {
		return &deliveryError{"language", "must be a language tag such as de or pt-BR"}
	}
	if delivery.Email != "" && !IsEmailAddress(delivery.Email) {
		return &deliveryError{"email", "must be a single email address without a display name"}
	}
	if delivery.Channel == "" {
		if delivery.Channel = wire.ChannelPage; delivery.Email != "" {
			delivery.Channel = wire.ChannelMail
		}
	}
	switch {
	case delivery.Channel != wire.ChannelMail && delivery.Channel != wire.ChannelPage && delivery.Channel != wire.ChannelEvent:
		return &deliveryError{"channel", "must be mail, page or event"}
	case delivery.Channel == wire.ChannelMail && delivery.Email == "":
		return &deliveryError{"email", "is required for delivery by email"}
	case delivery.Channel == wire.ChannelMail && !svc.SendsMail():
		return &deliveryError{"channel", "is mail, but no mail server is configured: set --mail-server, or use page or event"}
	}
	return nil
}

// SendsMail reports whether email delivery is configured.
func (svc *Service) SendsMail() bool { return svc.node.Mail != nil && svc.node.Mail.SendsMail() }

// IsEmailAddress reports whether text is a single bare email address.
func IsEmailAddress(text string) bool {
	a, err := mail.ParseAddress(text)
	return err == nil && a.Address == text && len(text) <= catalog.RefBytesMax
}

// deliveryTime parses deliver_at; 0 means immediately.
func deliveryTime(requested string, zone *time.Location, now int64) (int64, *deliveryError) {
	if requested == "" {
		return 0, nil
	}
	for _, layout := range [...]string{time.RFC3339, "2006-01-02T15:04Z07:00", "2006-01-02T15:04:05", "2006-01-02T15:04", time.DateOnly} {
		t, err := time.ParseInLocation(layout, requested, zone)
		switch {
		case err != nil:
		case t.After(time.UnixMilli(now).AddDate(0, 0, deliveryDaysMax)):
			return 0, &deliveryError{"deliver_at", fmt.Sprintf("is more than %d days ahead", deliveryDaysMax)}
		default:
			return max(t.UnixMilli(), 0), nil
		}
	}
	return 0, &deliveryError{"deliver_at", "must be like 2026-12-24T18:00 (in the project's time zone) or 2026-12-24T18:00:00+01:00"}
}
