package offers

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/language"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// The name of a campaign is the team's. Customers read another one, in their language.

const (
	// displayCharsMax is a line on a phone, twice.
	displayCharsMax = 100
	// displayLanguagesMax of such names fit into catalog.RawBytesMax, in any script.
	displayLanguagesMax = 24
)

// compileDisplayNames checks the names for customers, and returns those by language as the catalog keeps them.
func compileDisplayNames(c *core.Call, name string, names wire.Raw) (json.RawMessage, error) {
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
	kept := map[string]string{}
	for _, tag := range slices.Sorted(maps.Keys(byLanguage)) {
		parsed, err := language.Parse(tag)
		switch text := byLanguage[tag]; {
		case err != nil || parsed == language.Und || len(tag) > len("zh-Hant-TW"):
			return nil, core.Field(c, wire.KeyInvalidPayload, "display_names", byTags)
		case utf8.RuneCountInString(text) > displayCharsMax:
			return nil, core.Field(c, wire.KeyInvalidPayload, "display_names."+tag, tooLong)
		case strings.TrimSpace(text) != "":
			kept[parsed.String()] = text
		}
	}
	if len(kept) == 0 {
		return nil, nil
	}
	text, err := json.Marshal(kept)
	return text, OrNil(c, err)
}

// patchDisplayNames puts into body what an update says of them. Those by language are replaced as a whole.
func patchDisplayNames(c *core.Call, req *wire.CampaignUpdate, body *catalog.UpdateCampaign) error {
	names, err := compileDisplayNames(c, req.DisplayName.Value, req.DisplayNames.Value)
	body.DisplayName = PatchOf(req.DisplayName)
	body.DisplayNames = PatchOf(wire.Opt[json.RawMessage]{Value: names, Set: req.DisplayNames.Set, Null: names == nil})
	return err
}

// DisplayName is what the caller's reader calls a campaign; "" where it has no name for her.
func DisplayName(c *core.Call, m *catalog.Campaign) string {
	return displayNameIn(c, m.DisplayName, m.DisplayNames)
}

func displayNameIn(c *core.Call, name string, byLanguage json.RawMessage) string {
	names := promo.Message{Text: name}
	if len(byLanguage) > 0 && json.Unmarshal(byLanguage, &names.In) != nil {
		return name // the others are of a later version
	}
	return names.For(Languages(c))
}
