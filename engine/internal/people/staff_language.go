package people

import (
	"context"

	"golang.org/x/text/language"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Most mails to a member are caused by somebody else, so no request says what she reads. The console tells it, and it is kept
// with her. An older node that changes her drops it; the console tells it again when she opens it.

// SetStaffLanguage keeps in which language who asks uses the console: her mails are in it.
func (e *People) SetStaffLanguage(ctx context.Context, c core.Call, req *wire.StaffLanguage) error {
	_, d, err := e.ofStaff(&c)
	if err != nil {
		return err
	}
	tag, err := language.Parse(req.Language)
	if err != nil {
		return core.Field(&c, wire.KeyInvalidPayload, "language", "must be a language tag such as de or pt-BR")
	}
	if e.renderMember(d).Language == tag.String() {
		return nil
	}
	_, err = e.editMember(ctx, &c, d.Ordinal, func(_ *catalog.Document, body *staffBody) error {
		body.Language = tag.String()
		return nil
	})
	return err
}

// mailMember sends a mail to somebody of the team. m.Languages are for who has not used the console, or reads none that the mail has.
func (e *People) mailMember(ctx context.Context, c *core.Call, to *wire.StaffMember, m Mail) error {
	m.To, m.Languages = to.Email, to.Language+","+m.Languages
	return e.SendMail(ctx, c, &m)
}

// languagesOfCaller are that of her console, and then those of her browser, as in Accept-Language.
func (e *People) languagesOfCaller(c *core.Call) string {
	if _, d, err := e.ofStaff(c); err == nil {
		return e.renderMember(d).Language + "," + c.Languages
	}
	return c.Languages
}
