class MyLieutenant implements Lieutenant {
    final Post post;

    MyLieutenant(Post post) { this.post = post; }

    final Map<List<Integer>, Boolean> told = new HashMap<>();

    @Override public void heard(Letter letter) {
        told.put(letter.path(), letter.attack());
        if (letter.path().size() > post.traitors()) return;
        for (int general = 1; general < post.generals(); general++) {
            if (general != post.me() && !letter.path().contains(general)) post.send(general, letter.by(post.me()));
        }
    }

    @Override public boolean attacks() {
        return worth(new Letter(List.of(0), false));
    }

    /** What this letter really said, as far as the majority knows. */
    boolean worth(Letter of) {
        boolean direct = told.get(of.path());
        if (of.path().size() > post.traitors()) return direct;
        int more = direct ? 1 : -1;
        for (int general = 1; general < post.generals(); general++) {
            if (general != post.me() && !of.path().contains(general)) more += worth(of.by(general)) ? 1 : -1;
        }
        return more > 0;
    }
}
