package web

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/scrip-engine/scrip/internal/i18n/languages"
)

// releasedShopperKeys are the keys of the shoppers section in v1.2.0.
var releasedShopperKeys = []string{
	"This code is not valid.",
	"This code is not valid yet.",
	"This code has expired.",
	"This code cannot be used at this time.",
	"Please sign in or enter your e-mail address to use this code.",
	"This offer is not available to you.",
	"This code is for your friends. You cannot use it yourself.",
	"Please put something into your cart first.",
	"This code is not valid in this currency.",
	"This code is not valid for this order.",
	"This code is valid for orders from {amount} on.",
	"This code has been used up.",
	"You have already used this offer.",
	"This offer is used up for now. Please try again later.",
	"There is not enough money on this gift card.",
	"This gift card has only {amount} left.",
	"You do not have enough points for this.",
	"This code takes nothing off this order. You can use it another time.",
	"This code is being used in another checkout. Please try again in a few minutes.",
	"What is left of this offer is reserved at the moment. Please try again in a few minutes.",
	"Another checkout of yours is still open. Please try again when it has ended.",
	"Please enter the PIN of this card.",
	"The PIN was wrong too often. Please try again later.",
	"This code cannot be combined with your other codes.",
	"Please remove the code that is not valid first.",
	"The PIN is wrong.",
}

// The server and shoppers sections of a language file are keyed by English text, so rewording a
// released message requires an entry in internal/i18n/languages/renamed.txt, and deleting one in testdata/removed_texts.txt.
func TestReleasedMessageKeys(t *testing.T) {
	eachReleasedText(t, checkReleasedMessages)
}

func checkReleasedMessages(t *testing.T, pages languages.Pages) {
	released := languages.File{Shoppers: map[string]string{}}
	released.Server = pages.Server
	for _, key := range releasedShopperKeys {
		released.Shoppers[key] = key
	}
	loaded := loadMessages(t, released)
	if len(loaded.Server) == 0 || len(loaded.Shoppers) != len(releasedShopperKeys) {
		t.Errorf("loaded %d server and %d shopper messages", len(loaded.Server), len(loaded.Shoppers))
	}
	for _, rejected := range withoutRemoved(t, loaded.Unfit) {
		_, key, _ := strings.Cut(rejected[:strings.LastIndex(rejected, ": ")], ".")
		t.Errorf("%s (checksum for internal/i18n/languages/renamed.txt: %08x)", rejected, crc32.ChecksumIEEE([]byte(key)))
	}
}

// withoutRemoved drops the rejections of texts that were deleted with their feature.
func withoutRemoved(t *testing.T, rejections []string) []string {
	t.Helper()

	removed, err := os.ReadFile("testdata/removed_texts.txt")
	if err != nil {
		t.Fatal(err)
	}

	keys := strings.Split(string(removed), "\n")

	return slices.DeleteFunc(rejections, func(rejection string) bool {
		return slices.Contains(keys, strings.TrimSuffix(rejection, ": unknown key in this version of Scrip"))
	})
}

func TestCurrentMessageKeyTakesPrecedence(t *testing.T) {
	t.Parallel()
	const old, current = "The PIN is wrong.", "The PIN is incorrect."
	for want, shoppers := range map[string]map[string]string{
		"ancien":  {old: "ancien"},
		"nouveau": {old: "ancien", current: "nouveau"},
	} {
		loaded := loadMessages(t, languages.File{Shoppers: shoppers})
		if got := loaded.Shoppers[current]; got != want || len(loaded.Unfit) > 0 {
			t.Errorf("got %q, want %q; rejected: %v", got, want, loaded.Unfit)
		}
	}
}

// loadMessages loads a language file against the messages in the sources, which may be newer than dist.
func loadMessages(t *testing.T, file languages.File) *languages.Language {
	t.Helper()
	shoppers := serverSentences(t, []place{{"../engine/internal/checkout/declines/shopper_languages.go", nil}})
	english, err := languages.English([]byte(`{"server": {}}`), shoppers)
	if err != nil {
		t.Fatal(err)
	}
	for key := range germanSentences(t) {
		text := key
		for i := range strings.Count(key, "{}") {
			text = strings.Replace(text, "{}", fmt.Sprintf("{%d}", i+1), 1)
		}
		english.Server[key] = text
	}
	data, err := json.Marshal(file)
	if err != nil {
		t.Fatal(err)
	}
	loaded, err := languages.ReadFile(fstest.MapFS{"fr.json": {Data: data}}, "fr.json", english)
	if err != nil {
		t.Fatal(err)
	}
	return loaded
}
