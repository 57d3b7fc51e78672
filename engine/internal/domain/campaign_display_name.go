package domain

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/language"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// A campaign's name is internal. Customers see a localized display name.

const (
	// displayCharsMax is about two lines on a phone.
	displayCharsMax = 100
	// displayLanguagesMax names fit in catalog.RawBytesMax in any script.
	displayLanguagesMax = 24
)

// CompileDisplayNames validates display names and encodes the translations.
func CompileDisplayNames(c *core.Call, name string, names wire.Raw) (json.RawMessage, error) {
	const byTags = "must map language tags, such as de or pt-BR, to names"
	var byLanguage map[string]string
	if len(names) > 0 && json.Unmarshal(names, &byLanguage) != nil {
		return nil, core.Field(c, wire.KeyInvalidPayload, "display_names", byTags)
	}
	tooLong := fmt.Sprintf("must have at most %d characters", displayCharsMax)
	if utf8.RuneCountInString(name) > displayCharsMax {
		return nil, core.Field(c, wire.KeyInvalidPayload, "display_name", tooLong)
	}
	if len(byLanguage) > displayLanguagesMax {
		return nil, core.Field(c, wire.KeyInvalidPayload, "display_names", fmt.Sprintf("must have at most %d languages", displayLanguagesMax))
	}
	stored := map[string]string{}
	for _, tag := range slices.Sorted(maps.Keys(byLanguage)) {
		parsed, err := language.Parse(tag)
		switch text := byLanguage[tag]; {
		case err != nil || parsed == language.Und || len(tag) > len("zh-Hant-TW"):
			return nil, core.Field(c, wire.KeyInvalidPayload, "display_names", byTags)
		case utf8.RuneCountInString(text) > displayCharsMax:
			return nil, core.Field(c, wire.KeyInvalidPayload, "display_names."+tag, tooLong)
		case strings.TrimSpace(text) != "":
			stored[parsed.String()] = text
		}
	}
	if len(stored) == 0 {
		return nil, nil
	}
	text, err := json.Marshal(stored)
	return text, WireError(c, err)
}

// PatchDisplayNames adds display name changes to body. Translations are replaced as a whole.
func PatchDisplayNames(c *core.Call, req *wire.CampaignUpdate, body *catalog.UpdateCampaign) error {
	names, err := CompileDisplayNames(c, req.DisplayName.Value, req.DisplayNames.Value)
	body.DisplayName = PatchOf(req.DisplayName)
	body.DisplayNames = PatchOf(wire.Opt[json.RawMessage]{Value: names, Set: req.DisplayNames.Set, Null: names == nil})
	return err
}

// DisplayName returns a campaign's display name in the caller's language, or "".
func DisplayName(c *core.Call, m *catalog.Campaign) string {
	return DisplayNameIn(c, m.DisplayName, m.DisplayNames)
}

func DisplayNameIn(c *core.Call, name string, byLanguage json.RawMessage) string {
	names := discount.Message{Text: name}
	if len(byLanguage) > 0 && json.Unmarshal(byLanguage, &names.In) != nil {
		return name // written by a newer version
	}
	return names.For(Languages(c))
}

// DisplayNames is DisplayName for the many campaigns of a checkout. It caches their translations, and
// parses the caller's languages at most once.
type DisplayNames struct {
	svc       *Service
	call      *core.Call
	languages []string
}

// DisplayNames returns the display names for one request.
func (svc *Service) DisplayNames(c *core.Call) DisplayNames { return DisplayNames{svc: svc, call: c} }

// Of returns the display name of m, which may be nil, or "".
func (n *DisplayNames) Of(m *catalog.Campaign) string {
	if m == nil {
		return ""
	}

	if len(m.DisplayNames) == 0 {
		return m.DisplayName
	}

	names, ok := n.svc.displayNames.Find(m, func() (discount.Message, error) {
		decoded := discount.Message{Text: m.DisplayName}
		err := json.Unmarshal(m.DisplayNames, &decoded.In)

		return decoded, err
	})
	if !ok {
		return m.DisplayName // written by a newer version
	}

	if n.languages == nil {
		n.languages = Languages(n.call)
	}

	if len(n.languages) > 0 && names.In[n.languages[0]] != "" {
		return names.In[n.languages[0]] // For allocates
	}

	return names.For(n.languages)
}
