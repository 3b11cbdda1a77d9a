// Joins the Kotlin example, and checks each form in which Kotlin's compiler hands code and values to Mobula.
package shop

import io.mobula.api.*
import io.mobula.serve.Serve
import io.mobula.tune.*
import io.mobula.workflow.*
import java.net.http.*

sealed interface Verdict {
    data object Accepted : Verdict

    data class Refused(val why: String?) : Verdict
}

@JvmInline value class Cents(val count: Long)

@JvmRecord data class Square(val n: Int) : Task<Int> {
    override fun call() = n * n
}

@JvmRecord data class Walk(val rate: Double)

@JvmRecord data class Height(val height: Double)

class Counter : Restorable<Int> {
    var count = 0

    fun next() = ++count

    fun bill(order: Order) = Bill(order, order.count)

    override fun snapshot() = count

    override fun restore(saved: Int) {
        count = saved
    }
}

class Service(val mobula: Mobula, val factor: Int, val thread: Thread) {
    fun scale() = mobula.submit(Task { 2 * factor })
}

inline fun <T> inlined(crossinline body: () -> T) = Task { body() }

fun expect(expected: Any?, actual: Any?) = check(expected == actual) { "Expected $expected, but got $actual" }

fun expectFailure(text: String, action: () -> Any?) {
    val result = runCatching(action)
    check(text in result.exceptionOrNull()?.message.orEmpty()) { "Expected '$text', but got $result" }
}

fun values(mobula: Mobula) {
    val order = Order("tea", 1)
    val copied = listOf(
        order, Verdict.Refused(null), Cents(1), 1 to order, 1..3, 3u, runCatching { order },
        buildList { add(order) }, buildMap { put(1, order) }, ArrayDeque(listOf(order)),
    )
    expect(copied, mobula.submit(Task { copied }).get())
    for (single in listOf(Verdict.Accepted, Unit, emptyList<Int>())) check(single === mobula.submit(Task { single }).get())
    val late by lazy { order.count }
    expect(1, mobula.submit(Task { late }).get())
}

fun tasks(mobula: Mobula) {
    val nine = mobula.submit(Square(3))
    expect(10, mobula.submit(inlined { nine.get() + 1 }).get())
    expect(18, nine.map { it * 2 }.get())
    expect(null, mobula.submit<Void> { nine.get() }.get())
    expect(9, mobula.submit<Int> { nine.get() }.get())
    var count = 0
    expect(1, mobula.submit(Task { ++count }).get())
    expect(0, count)
    val marked = @JvmSerializableLambda { n: Int -> n + 1 }
    expect(2, mobula.submit(Task { marked(1) }).get())
    val plain = { n: Int -> n + 1 }
    expectFailure("captured plain: a lambda of type") { mobula.submit(Task { plain(1) }) }
    expectFailure("lambda in CasesKt.tasks failed") { mobula.submit(Task<Int> { error("no") }).get() }
    expectFailure("because the body uses factor") { Service(mobula, 2, Thread()).scale() }
}

fun actors(mobula: Mobula) {
    val counter = mobula.start(::Counter)
    counter.send { it.count = 4 }
    expect(5, counter.call(Counter::next).get())
    expect(5, counter.call(Counter::count).get())
    expectFailure("(lambda in actors)") { counter.call<Int> { error("no") }.get() }
    val thread = Thread()
    expectFailure("Lambda in CasesKt.actors") { counter.call { thread.name } }
    val counters = mobula.byKey(Counter::class.java, "counters").define { Counter() }
    expect(1, counters.of("ada").call { it.next() }.get())
}

fun workflows(mobula: Mobula) {
    val counter = mobula.actor().name("counter").start(::Counter)
    val graph = Workflow.define<Order, Int>("graph") { w, order ->
        val small = w.task("small", Task { order.get().count })
        val large = w.task("large", Task { 10 })
        val rest = w.task("rest", inlined { large.get() - small.get() })
        w.task("call", ActorStep.of(Counter::class.java, "counter") { it.next() + rest.get() - small.get() })
    }
    expect(7, Workflows.on(mobula).start(graph, Order("tea", 2)).result())
    expect(2, counter.call { it.next() }.get())
    val durable = Workflow.durable<Order, Bill>("durable") { w, order -> w.task("bill", Task { Bill(order, 7) }) }
    expect(7, Workflows.on(mobula).start(durable, Order("tea", 2)).result().cents)
}

fun sweep(mobula: Mobula) {
    val results = Tuner.over(SearchSpace.of(Walk::class.java).with(Walk::rate, Domain.uniform(3.0, 4.0)))
        .minimize(Height::height)
        .trials(2)
        .fit(mobula, "valley") { walk, trial -> trial.report(Height(walk.rate)) }
    val best = results.best().config()
    check(best.rate in 3.0..4.0) { best }
}

fun service(mobula: Mobula) = Serve.on(mobula).http(0).use { serve ->
    serve.deployment("bills", Counter::class.java).post("/bills", Order::class.java, Counter::bill).deploy(::Counter)
    val order = """{"item":"tea","count":2}"""
    val request = HttpRequest.newBuilder(serve.uri().resolve("/bills")).header("Content-Type", "application/json")
    val answer = HttpClient.newHttpClient()
        .send(request.POST(HttpRequest.BodyPublishers.ofString(order)).build(), HttpResponse.BodyHandlers.ofString())
    expect("""{"order":$order,"cents":2}""", answer.body())
}

fun main() = Mobula.connect().use { mobula ->
    for (case in listOf(::values, ::tasks, ::actors, ::workflows, ::sweep, ::service)) case(mobula)
    println("passed on " + mobula.submit(Task { TaskContext.current().node() }).get())
}
