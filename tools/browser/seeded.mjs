/** Returns `pick(list)`, whose choices depend only on the seed. Park and Miller's generator. */
export function picker(seed) {
  let state = seed * 7919 + 1;
  return (list) => {
    state = state * 48_271 % 2_147_483_647;
    return list[state % list.length];
  };
}
