package people

import (
	"context"

	"golang.org/x/text/language"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// A member's language is stored because most emails to them are triggered by others. Older nodes
// drop the field on update; the console sets it again on load.

// SetStaffLanguage stores the caller's console language for use in emails.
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

// mailMember emails a member in their language, falling back to m.Languages.
func (e *People) mailMember(ctx context.Context, c *core.Call, to *wire.StaffMember, m Mail) error {
	m.To, m.Languages = to.Email, to.Language+","+m.Languages
	return e.SendMail(ctx, c, &m)
}

// languagesOfCaller returns the console language, then the browser's, in Accept-Language format.
func (e *People) languagesOfCaller(c *core.Call) string {
	if _, d, err := e.ofStaff(c); err == nil {
		return e.renderMember(d).Language + "," + c.Languages
	}
	return c.Languages
}
