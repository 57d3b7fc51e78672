// The project defaults of the test servers. SCRIP_TEST_DEFAULTS switches whole suites.

const DATED_DEFAULTS = '2027-01'
const DEFAULTS = process.env.SCRIP_TEST_DEFAULTS || 'scrip'

/** A few tests of each suite run under these. */
const OTHER_DEFAULTS = DEFAULTS === DATED_DEFAULTS ? 'scrip' : DATED_DEFAULTS

/**
 * Returns the project update that switches to some defaults. Leaving dated ones would otherwise keep their settings.
 *
 * @param {string} defaults
 */
function switchTo(defaults) {
  return defaults === DATED_DEFAULTS ? { defaults } : { defaults, repricing: 'fresh', cancel_rolls_back: false }
}

module.exports = { DATED_DEFAULTS, DEFAULTS, OTHER_DEFAULTS, switchTo }
