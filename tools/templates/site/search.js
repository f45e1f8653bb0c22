// Pagefind shortens a word that it does not know until something matches, so "xyzzyq" finds every
// page with an "x". It has no option against that: https://github.com/Pagefind/pagefind/issues/1246

/** A match must contain this many of a word's first letters, which forgives a slip near its end. */
const LEAST_LETTERS = 4;

const lettersOf = (text) => text.toLowerCase().normalize("NFD").replace(/[^\p{L}\p{N}]/gu, "");

/** Whether the site has this word in some form, or one that begins like it. */
async function isKnown(word, search) {
  // In quotes, a word is stemmed but not shortened.
  if ((await search(`"${word}"`)).results.length) return true;
  const [best] = (await search(word)).results;
  if (!best) return false;
  const {content, locations, meta} = await best.data(), words = content.split(/\s+/);
  const inMetadata = (best.matchedMetaFields ?? []).map((field) => meta[field]);
  return [...locations.map((at) => words[at] ?? ""), ...inMetadata]
    .some((match) => lettersOf(match).includes(lettersOf(word).slice(0, LEAST_LETTERS)));
}

/** Makes a query with an unknown word find nothing. Call it once the components have loaded. */
export async function rejectUnknownWords() {
  const instance = window.PagefindComponents.getInstanceManager().getInstance("default");
  await instance.triggerLoad();
  // No public hook can wait before results are shown. tools/requirements/site.in pins the version.
  const pagefind = instance.__pagefind__, {search} = pagefind;
  pagefind.search = async (query, options) => {
    const words = query.replaceAll('"', "").split(/\s+/).filter(lettersOf);
    const known = await Promise.all(words.map((word) => isKnown(word, search)));
    const found = await search(query, options);
    return known.every(Boolean) ? found : {...found, results: [], unfilteredResultCount: 0};
  };
}
