// Package languages loads translation files that add languages to the built-in English and German.
// One file covers the console, register, customer portal, emails and shopper-facing decline
// messages.
//
// # Invariants
//
//   - LA1 An accepted translation has no placeholder that its English text lacks, and an email has
//     its required placeholder.
//   - LA2 An invalid translation is dropped and reported. It never prevents startup, because
//     English texts change with upgrades.
package languages
