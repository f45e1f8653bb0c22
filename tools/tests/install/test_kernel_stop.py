"""The stop button, pressed before a cell's code has begun to run."""

from course.install import jdk

from .test_kernel import KernelCase, Output, running


class EarlyStop(KernelCase):
    @classmethod
    def setUpClass(cls):
        cls.manager, cls.client = cls.enterClassContext(running(*jdk.batch_options()))

    def test_it_ends_the_first_cell_which_waits_for_the_warm_up(self):
        output = Output()

        def take(message):
            output.take(message)
            if message["msg_type"] == "execute_input":
                self.manager.interrupt_kernel()

        waits = "new java.util.concurrent.CountDownLatch(1).await();"
        self.client.execute_interactive(waits, output_hook=take, timeout=60)
        self.assertEqual(output.error, "stopped")
        self.assertEqual(self.cell("ms(2).toMillis()").value, "2", "the imports are whole")
