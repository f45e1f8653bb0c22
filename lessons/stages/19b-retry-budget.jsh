//: stages of 19b-retry-budget: admit budget

class MyPolicy implements OverloadPolicy {
    int savings;                                   // change or add fields as you like

    @Override public void succeeded() {
        //: before budget
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from budget
        savings = Math.min(100, savings + 1);      // in tenths of a retry
        //: always
    }
    @Override public long failed(int attempt, double random) {
        //: before budget
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from budget
        if (attempt >= 3 || savings < 10) return GIVE_UP;
        savings -= 10;
        return 100;                                      //: from budget before reference
        //: always
    }
    @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
        return (ahead + 1) * serviceTime <= timeLeft;
    }
}
