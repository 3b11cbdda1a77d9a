plugins {
    application
}

repositories {
    mavenLocal()
    mavenCentral()
}

java {
    toolchain { languageVersion = JavaLanguageVersion.of(25) }
}

dependencies {
    implementation(platform("io.mobula:mobula-bom:0.6.0-SNAPSHOT"))
    implementation("io.mobula:mobula-ml")
    runtimeOnly("io.mobula:mobula-runtime")
}

application {
    mainClass = "shop.Forecast"
}
